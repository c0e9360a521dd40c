id: requirement-of-job
rules: requirement-unmet
when: [need.fields.user_kind=backup_job|job, need.fields.thing=guest|node|path]
subject: "{need.fields.user_name} {need.fields.option}"
stage: redundancy
goal: Correct the job that refers to {need.fields.thing} {need.fields.resource}, which does not exist.
steps:
  - role: change
    text: Remove the guests that no longer exist from the job. Their backups are kept.
    when: need.fields.new_value
    on: "{any_node}"
    command: "pvesh set /cluster/backup/{need.fields.user_name} --vmid {need.fields.new_value}"
  - role: change
    text: Under Datacenter > Backup, remove the job or select other guests, because none of its guests exists.
    when: need.fields.option=vmid
    unless: need.fields.new_value
  - role: change
    text: Under Datacenter > Backup, select an existing node for the job instead of {need.fields.resource}.
    when: need.fields.option=node
  - role: change
    text: Restore the hook script {need.fields.resource} on {node}, or remove the line `script` of the job from /etc/pve/jobs.cfg.
    when: need.fields.option=script
  - role: change
    text: Remove the section {need.fields.user_name} from /etc/pve/replication.cfg, which keeps its replicas. Create a new job if the guest still needs one.
    when: need.fields.user_kind=job
  - role: verify
    text: Check the task log after the next scheduled run.
    expect: The job no longer fails.
examples:
  - name: a job lists a deleted guest
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: nightly
            schedule 01:00
            vmid 100,418,200
      alpha/task.log: |
        INFO: starting new backup job: vzdump 100 418 200
        ERROR: Backup of VM 418 failed - unable to find VM '418'
        TASK ERROR: job errors
    expect: {commands: ["pvesh set /cluster/backup/nightly --vmid 100,200"]}
