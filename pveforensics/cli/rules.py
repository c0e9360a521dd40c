"""The `pveforensics rules` commands: list, show, lint, test and new."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from pveforensics.cli import arguments
from pveforensics.cli.guide import add_commands
from pveforensics.errors import UsageError

if TYPE_CHECKING:
    from pveforensics.model import Options
    from pveforensics.rulepack import RulePack

EXIT_FAILED = 1

rules_app = typer.Typer(
    help="List, show, check, test and create rules.",
    rich_markup_mode=None,
    no_args_is_help=True,
)

Folders = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="DIR",
        help="Limit the command to these rule packs. They can refer to the built-in definitions.",
        show_default=False,
    ),
]


def _packs(*folders: list[str] | None) -> list[str]:
    """Return the named packs. In a checkout, its own rules come first, so that edits to them take effect."""
    from pveforensics.rulepack import is_shipped_pack

    return [
        *(["rules"] if is_shipped_pack(Path("rules")) else []),
        *(name for given in folders for name in given or ()),
    ]


def rules_list(folders: Folders = None, rules: arguments.RuleFolders = None) -> None:
    """List the rules, questions, benign messages and signatures."""
    from pveforensics.rulepack import load_pack

    pack = load_pack(_packs(rules, folders), examples=False).only_from(folders or ())
    rows = [f"rule       {rule.id:34} {rule.class_:24} {rule.title}" for rule in pack.rules]
    rows += [f"question   {question.id:34} {len(question.hypotheses)} hypotheses" for question in pack.questions]
    rows += [f"benign     {benign.id:34} {benign.text}" for benign in pack.benign]
    rows += [f"repair     {repair.id:34} {repair.stage:24} {repair.goal}" for repair in pack.procedures if repair.goal]
    rows += [f"signature  {signature.id:34} {signature.kind:34} {signature.says}" for signature in pack.signatures]
    typer.echo("\n".join(rows) if rows else "No rules were found.")


def rules_show(
    identity: Annotated[
        str, typer.Argument(metavar="ID", help="The ID of a rule, question or signature.", show_default=False)
    ],
    rules: arguments.RuleFolders = None,
) -> None:
    """Describe a rule, question or signature.

    The output explains what a rule detects, which evidence it requires and which actions it recommends.
    It also includes the definition and its location in the rule pack.
    """
    from pveforensics.authoring.rule_page import show_entry

    typer.echo(show_entry(identity, _packs(rules)))


def rules_lint(folders: Folders = None, rules: arguments.RuleFolders = None) -> None:
    """Check a rule pack for errors.

    The check covers samples, examples, names, wording and cautions. It also reports unreachable steps and signatures.
    The exit code is 1 if a problem is found.
    """
    from pveforensics.authoring.lint import lint_pack
    from pveforensics.authoring.wording_lint import lint_wording
    from pveforensics.rulepack import rule_folders

    more = _packs(rules)
    found = lint_pack(folders or (), more)
    packs = rule_folders((*more, *(folders or ())))
    shipped = packs[0].resolve()
    warnings = [each for each in found if each.advice and not Path(each.path).resolve().is_relative_to(shipped)]
    problems = [each for each in found if each not in warnings]
    wording = lint_wording(tuple(map(Path, folders or packs)))
    warnings += wording
    for each in (*found, *wording):
        typer.echo(f"{each} (warning)" if each in warnings else str(each))
    warned = f", {len(warnings)} warning{'' if len(warnings) == 1 else 's'}" if warnings else ""
    typer.echo(f"{len(problems)} problem{'' if len(problems) == 1 else 's'}{warned}")
    raise typer.Exit(EXIT_FAILED if problems else 0)


def rules_test(
    folders: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="DIR",
            help="Test only these rule packs. In place of a directory, give the ID of a rule, benign message or signature.",
            show_default=False,
        ),
    ] = None,
    rules: arguments.RuleFolders = None,
    why: Annotated[
        str | None,
        typer.Option(
            metavar="ID",
            help="Show which steps of this rule matched and why the remaining steps did not. "
            "With 'headline' as the ID, show how the headline was chosen.",
        ),
    ] = None,
    example: Annotated[
        str | None,
        typer.Option(metavar="NAME", help="Use this example with --why (default: all examples of the rule)."),
    ] = None,
    bundle: Annotated[
        list[str] | None, typer.Option(metavar="PATH", help="Use this bundle with --why. This option can be repeated.")
    ] = None,
    timezone: arguments.Timezone = None,
    year: arguments.Year = None,
) -> None:
    """Test the rules against their samples and examples.

    The tests run the same analysis as the analyze command. The exit code is 1 if a test fails.
    """
    from pveforensics.model import Options
    from pveforensics.rulepack import load_pack, rule_folders

    if why is None and (example or bundle or timezone or year):
        raise UsageError("The options --example, --bundle, --timezone and --year require --why ID.")
    if example and bundle:
        raise UsageError("Use either --example NAME or --bundle PATH with --why, but not both.")
    folders, identities = _split_paths_and_identities(folders or [])
    packs = _packs(rules, folders)
    pack = load_pack(packs)
    chosen = _only_with_identities(pack.only_from(folders), identities)
    if why is None:
        _run_examples(pack, chosen, ", ".join(folders or map(str, rule_folders(packs))))
        return
    options = Options(timezone=timezone, year=year)
    _print_trace(why, pack, chosen if identities or folders else None, example or "", bundle or [], options)


def _print_trace(
    why: str, pack: "RulePack", chosen: "RulePack | None", example: str, bundles: list[str], options: "Options"
) -> None:
    """Print the trace that --why names. `chosen` is the part of the pack that the arguments select, if any."""
    from pveforensics.authoring.headline_trace import HEADLINE, explain_headline
    from pveforensics.authoring.trace import explain_rule

    # A user's rule may have that ID, and it keeps its own trace.
    if why == HEADLINE and all(entry.id != HEADLINE for entry in pack.entries):
        lines = explain_headline(pack, chosen, example, bundles, options)
    else:
        lines = explain_rule(why, pack, example=example, bundles=bundles, options=options)
    for line in lines:
        typer.echo(line)


def _split_paths_and_identities(names: list[str]) -> tuple[list[str], list[str]]:
    """Return the arguments that are paths and those that are IDs. A name that exists on disk is always a path."""
    paths = [name for name in names if "/" in name or Path(name).exists()]
    return paths, [name for name in names if name not in paths]


def _only_with_identities(pack: "RulePack", identities: list[str]) -> "RulePack":
    """Return the part of a pack that has these IDs, or the whole pack if there are none."""
    if not identities:
        return pack
    _check_identities(pack, identities)
    return pack._replace(
        signatures=tuple(entry for entry in pack.signatures if entry.id in identities),
        rules=tuple(entry for entry in pack.rules if entry.id in identities),
        benign=tuple(entry for entry in pack.benign if entry.id in identities),
        procedures=tuple(entry for entry in pack.procedures if entry.id in identities),
    )


def _check_identities(pack: "RulePack", identities: list[str]) -> None:
    """Raise UsageError for an ID that names nothing with examples or samples."""
    testable = (pack.signatures, pack.rules, pack.benign, pack.procedures)
    known = {entry.id for entries in testable for entry in entries}
    for identity in identities:
        if identity not in known:
            raise UsageError(f"{identity}: not a directory, and not the ID of a rule, benign message or signature.")


def _run_examples(pack: "RulePack", chosen: "RulePack", location: str) -> None:
    """Run the examples of the chosen part of a pack, then print the failures and a total, and exit."""
    from pveforensics.authoring.run_examples import run_examples

    results = run_examples(pack, chosen)
    failed = [result for result in results if not result.ok]
    for result in failed:
        typer.echo(f"FAILED {result.rule}: {result.name}: {result.message}")
    typer.echo(f"{len(results) - len(failed)} of {len(results)} examples passed in {location}")
    raise typer.Exit(EXIT_FAILED if failed else 0)


def rules_new(
    identity: Annotated[
        str,
        typer.Argument(
            metavar="ID", help="The ID of the new rule. Use lowercase letters, digits and hyphens.", show_default=False
        ),
    ],
    class_: Annotated[
        str, typer.Option("--class", metavar="CLASS", help="The class of the findings that the rule reports.")
    ] = "misconfiguration",
    to: Annotated[
        str,
        typer.Option("--to", metavar="DIR", help="The directory of the rule pack. It is created if it does not exist."),
    ] = "rules",
    event: Annotated[
        str, typer.Option(metavar="KIND", help="The event kind that the first step of the rule matches.")
    ] = "corosync_quorum_lost",
) -> None:
    """Create a rule from a template.

    The new rule can be loaded immediately. Run 'pveforensics rules lint' to list the parts that are still missing.
    """
    from pveforensics.authoring.new_rule import write_skeleton
    from pveforensics.rulepack import load_pack

    path = write_skeleton(identity, class_, to, event, load_pack(_packs()))
    typer.echo(
        f"{path}\nEdit this file, then check it with these commands:\n"
        f"  pveforensics rules lint {to}\n  pveforensics rules test {to}\n  pveforensics rules test {to} --why {identity}"
    )


add_commands(
    rules_app, {"list": rules_list, "show": rules_show, "lint": rules_lint, "test": rules_test, "new": rules_new}
)
