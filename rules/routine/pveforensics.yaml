# The progress messages of the pveforensics units. alarms.yaml keeps all their lines from counting as errors.

- id: routine.pveforensics-boot-check
  program: [pveforensics-boot]
  match:
    - '^The previous boot (?:ended cleanly|has already been checked|did not end cleanly, because .*)\.$'
    - '^The journal does not show how the previous boot ended, .*'
    - '^The unit was started long after the boot\. .*'
  says: pveforensics checked how the previous boot ended. It prepares a report after an unclean shutdown.
  source: pveforensics, unattended/previous_boot.py
  samples: ['pveforensics-boot[910]: The journal does not show how the previous boot ended, and there is no sign of a crash.']

- id: routine.pveforensics-progress
  program: [pveforensics-boot, pveforensics-check]
  match:
    - '^Mailed to .*'
    - '^(?:Waiting for|Collecting evidence into|Removed the old result) .*'
    - '^Another (?:run is in progress|node has mailed a report).*'
    - '^(?:The check is skipped, because|Nothing has changed since the previous check\.) .*'
  says: A pveforensics unit logged its progress or the subject of a mail that it sent.
  source: pveforensics, unattended/
  samples: ['pveforensics-boot[910]: Mailed to root: Unexpected reboot of alpha']
