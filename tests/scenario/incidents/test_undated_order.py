"""Among pasted outputs without a time, a state that lasts leads over a message that may be long over."""

from support.bundles.pve import case
from support.checks.case_facts import leading_incident

LVS = """root@alpha:~# lvs
  LV            VG  Attr       LSize   Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert
  data          pve twi---tz-- 100.00g
  root          pve -wi-ao----  50.00g
"""
REFUSAL = "TASK ERROR: service 'ct:300' in error state, must be disabled and fixed first\n"


def test_an_inactive_pool_leads_over_an_undated_refusal():
    report = case({"alpha/lvs.txt": LVS, "alpha/task.txt": REFUSAL})
    assert {incident.kind for incident in report.summary.incidents} == {"thin-pool-inactive", "service-in-error"}
    assert leading_incident(report).kind == "thin-pool-inactive"
