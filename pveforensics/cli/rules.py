"""`pveforensics rules`: list, show, lint, test, new."""

from pathlib import Path
from typing import Annotated

import typer

from pveforensics.cli import arguments
from pveforensics.errors import UsageError

EXIT_FAILED = 1

rules_app = typer.Typer(
    help="The rule pack: see it, check it, run the examples that every rule carries.",
    rich_markup_mode=None,
    no_args_is_help=True,
)

Folders = Annotated[
    list[str] | None,
    typer.Argument(metavar="[DIR]...", help="Look at these packs alone, with the shipped words.", show_default=False),
]


def _packs(*folders: list[str] | None) -> list[str]:
    """All packs that were named, behind the rules of a checkout if this is one: who edits a rule there wants to see that edit."""
    from pveforensics.rulepack import is_shipped_pack

    return [
        *(["rules"] if is_shipped_pack(Path("rules")) else []),
        *(name for given in folders for name in given or ()),
    ]


@rules_app.command("list")
def rules_list(folders: Folders = None, rules: arguments.RuleFolders = None) -> None:
    """List finding rules, questions, benign lines and signatures, one a line."""
    from pveforensics.rulepack import load_pack

    pack = load_pack(_packs(rules, folders), examples=False).only_from(folders or ())
    rows = [f"rule       {rule.id:34} {rule.class_:24} {rule.title}" for rule in pack.rules]
    rows += [f"question   {question.id:34} {len(question.hypotheses)} hypotheses" for question in pack.questions]
    rows += [f"benign     {benign.id:34} {benign.text}" for benign in pack.benign]
    rows += [f"signature  {signature.id:34} {signature.kind:34} {signature.says}" for signature in pack.signatures]
    typer.echo("\n".join(rows) if rows else "nothing")


@rules_app.command("show")
def rules_show(
    identity: Annotated[
        str, typer.Argument(metavar="ID", help="The ID of a rule, question or signature.", show_default=False)
    ],
    rules: arguments.RuleFolders = None,
) -> None:
    """Say what a rule means, how it is proven and what to do, and print its text, or that of a signature, with its place."""
    from pveforensics.authoring.rule_page import show_entry

    typer.echo(show_entry(identity, _packs(rules)))


@rules_app.command("lint")
def rules_lint(folders: Folders = None, rules: arguments.RuleFolders = None) -> None:
    """Check a rule pack: samples, examples, names, words, cautions, steps and signatures that nothing can reach. Exit 1 if something is wrong."""
    from pveforensics.authoring.lint import lint_pack
    from pveforensics.rulepack import rule_folders

    more = _packs(rules)
    found = lint_pack(folders or (), more)
    shipped = rule_folders((*more, *(folders or ())))[0].resolve()
    warnings = [each for each in found if each.advice and not Path(each.path).resolve().is_relative_to(shipped)]
    problems = [each for each in found if each not in warnings]
    for each in found:
        typer.echo(f"{each} (warning)" if each in warnings else str(each))
    warned = f", {len(warnings)} warning{'' if len(warnings) == 1 else 's'}" if warnings else ""
    typer.echo(f"{len(problems)} problem{'' if len(problems) == 1 else 's'}{warned}")
    raise typer.Exit(EXIT_FAILED if problems else 0)


@rules_app.command("test")
def rules_test(
    folders: Folders = None,
    rules: arguments.RuleFolders = None,
    why: Annotated[
        str | None,
        typer.Option(metavar="ID", help="Tell which steps of this rule held, and what was in the way of the others."),
    ] = None,
    example: Annotated[
        str | None, typer.Option(metavar="NAME", help="With --why: this example; default all of the rule's.")
    ] = None,
    bundle: Annotated[
        list[str] | None, typer.Option(metavar="PATH", help="With --why: this bundle (repeatable).")
    ] = None,
    timezone: arguments.Timezone = None,
    year: arguments.Year = None,
) -> None:
    """Run every sample and example through the real pipeline. Exit 1 if one fails."""
    from pveforensics.authoring.run_examples import run_examples
    from pveforensics.rulepack import load_pack, rule_folders

    if why is None and (example or bundle or timezone or year):
        raise UsageError("--example, --bundle, --timezone and --year go with --why ID")
    if example and bundle:
        raise UsageError("--why ID: expected --example NAME or --bundle PATH, not both")
    packs = _packs(rules, folders)
    pack = load_pack(packs)
    if why is not None:
        from pveforensics.authoring.explain import explain_rule as reasons
        from pveforensics.model import Options

        for line in reasons(
            why, pack, example=example or "", bundles=bundle or (), options=Options(timezone=timezone, year=year)
        ):
            typer.echo(line)
        return
    results = run_examples(pack, pack.only_from(folders or ()))
    failed = [result for result in results if not result.ok]
    for result in failed:
        typer.echo(f"FAILED {result.rule}: {result.name}: {result.message}")
    typer.echo(
        f"{len(results) - len(failed)} of {len(results)} examples hold in {', '.join(folders or map(str, rule_folders(packs)))}"
    )
    raise typer.Exit(EXIT_FAILED if failed else 0)


@rules_app.command("new")
def rules_new(
    identity: Annotated[
        str,
        typer.Argument(metavar="ID", help="The rule's name: lower-case letters, digits, hyphens.", show_default=False),
    ],
    class_: Annotated[
        str, typer.Option("--class", metavar="CLASS", help="The class of its findings.")
    ] = "misconfiguration",
    to: Annotated[
        str, typer.Option("--to", metavar="DIR", help="The pack's folder; made if it is not there.")
    ] = "rules",
    event: Annotated[
        str, typer.Option(metavar="KIND", help="The event that its first step looks for.")
    ] = "corosync_quorum_lost",
) -> None:
    """Write the skeleton of a finding rule: it loads, and `rules lint` says what is still missing."""
    from pveforensics.authoring.new_rule import write_skeleton
    from pveforensics.rulepack import load_pack

    path = write_skeleton(identity, class_, to, event, load_pack(_packs()))
    typer.echo(
        f"{path}\nnext: pveforensics rules lint {to}; pveforensics rules test {to}; pveforensics rules test {to} --why {identity}"
    )
