id: guest-likely-paused
title: A VM was resumed, and nothing shows why it was paused
rules: guest-likely-paused
sentences:
  - text: "A start of {guests} was refused because the VM was already running, and it was then resumed."
    when: pause.fields.why=refused_start
    cite: pause
  - text: "QEMU pauses a VM when a write fails, usually because its storage is full. It logs nothing, so the pause can have begun earlier."
    cite: pause
examples:
  - name: a VM is resumed twice
    lines:
      alpha: |
        Mar 14 02:11:07 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00000D00:000070CA:69B4C3BB:qmresume:102:root@pam:
        Mar 14 02:11:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00000D00:000070CA:69B4C3BB:qmresume:102:root@pam: OK
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
    expect: {says: ["At 02:11:07, root@pam resumed VM 102", "At 02:13:07, root@pam resumed VM 102", "QEMU pauses a VM when a write fails"]}
