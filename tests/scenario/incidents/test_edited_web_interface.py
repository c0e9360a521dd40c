"""Only a browser shows an error in a script, so repeated restarts of an edited web interface prevent an all-clear."""

import pytest
from support.bundles.edited_node import DAY, EditedNode, stamp
from support.bundles.pve import pack
from support.shared_cases import recording_case

from pveforensics.model import Options
from pveforensics.pipeline import analyze

SCRIPT = "js/pvemanagerlib.js"


@pytest.mark.parametrize(
    ("name", "restarts_s", "collected_s", "status"),
    [
        pytest.param(SCRIPT, (5, 240), 600, "unknown", id="restarted again"),
        pytest.param(SCRIPT, (5,), 600, "no_failure", id="one restart"),
        pytest.param(SCRIPT, (5, 7200), 9000, "no_failure", id="restarted for other work"),
        pytest.param(SCRIPT, (-240, 5), 600, "no_failure", id="restarted earlier"),
        pytest.param(SCRIPT, (5, 240), 2 * DAY, "no_failure", id="days ago"),
        pytest.param("images/logo-128.png", (5, 240), 600, "no_failure", id="no script"),
    ],
)
def test_only_repeated_restarts_put_an_edit_in_doubt(tmp_path, name, restarts_s, collected_s, status):
    node = EditedNode()
    edited = node.now + 3600
    for second in restarts_s:
        node.now = edited + second
        node.say("sudo[7]: ops : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl restart pveproxy")
    node.now = edited + collected_s
    node.write(
        "commands/package-files.txt",
        f"### [alpha] query package_files ###\n# began {stamp(node.now)}, limit 10 s\n"
        f"package=pve-manager\tpath=/usr/share/pve-manager/{name}\tstate=modified\tsize=900\tmodified={edited}\n"
        f"# ended {stamp(node.now)}, ok, exit 0\n",
    )
    assert analyze([node.collect(tmp_path)], pack(), Options(jobs=1)).summary.status == status


def test_the_doubt_leads_over_a_known_problem():
    assert "pvemanagerlib.js" in recording_case("sensor-addon-blank-ui").summary.headline
