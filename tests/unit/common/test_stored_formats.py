"""Files without a version open, and files of a newer version are refused."""

import re

import pytest

from pveforensics.collector.script import collect_script
from pveforensics.common.stored_formats import require_known_format
from pveforensics.errors import NewerFormatError, RulePackError, UsageError
from pveforensics.findings.acceptance.accept_file import load_entries
from pveforensics.migration.loading import load_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.redaction.name_map import read_map
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.yamlfile import load_yaml
from pveforensics.sources.documents.dumps.collect_manifest import MANIFEST_SCHEMA

UPGRADE = "which is newer than .* Upgrade pveforensics"


@pytest.mark.parametrize("stated", ["pveforensics.other/2", "pveforensics.case/0", "pveforensics.case/x", 7])
def test_another_schema_is_not_called_newer(stated):
    with pytest.raises(UsageError, match=r"requires pveforensics\.case/1"):
        require_known_format(stated, "pveforensics.case/1", "file")


def test_a_newer_report_or_map_is_refused_whatever_its_other_keys(tmp_path):
    with pytest.raises(NewerFormatError, match=UPGRADE):
        load_document(b'{"schema": "pveforensics.case/12", "findings": 3}')
    (tmp_path / "map.json").write_text('{"schema": "pveforensics.redact-map/2"}')
    with pytest.raises(NewerFormatError, match=UPGRADE):
        read_map(str(tmp_path / "map.json"))


def test_a_yaml_file_may_state_its_version(tmp_path):
    path = tmp_path / "file.yaml"
    options, pack = Options(accept=str(path)), load_pack(examples=False)
    path.write_text("# schema: pveforensics.accept/1\n- {rule: one-corosync-link, reason: Ordered.}\n")
    assert len(load_entries(options, pack)) == 1
    path.write_text("schema: pveforensics.accept/2\nentries: []\n")
    with pytest.raises(NewerFormatError, match=UPGRADE):
        load_entries(options, pack)
    path.write_text("# schema: pveforensics.rules/2\nid: kettle\n")
    with pytest.raises(RulePackError, match=UPGRADE):
        load_yaml(path)


def test_an_archive_of_a_newer_collector_is_refused(tmp_path):
    assert re.findall(rb"# schema: ([\w./]+)", collect_script()) == [MANIFEST_SCHEMA.encode()] * 2
    path = tmp_path / "oak/collect/manifest.tsv"
    path.parent.mkdir(parents=True)
    path.write_text("# pveforensics collect 9 on oak\nwhat\tresult\n# schema: pveforensics.collect/3\n")
    with pytest.raises(NewerFormatError, match=UPGRADE):
        analyze([str(tmp_path)], load_pack(examples=False), Options())
