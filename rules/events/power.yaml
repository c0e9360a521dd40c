# Messages from UPS daemons and the BMC in Proxmox VE 5 to 9.
- id: apcupsd.power
  kind: ups_power_failure
  says: The UPS reported a power failure or a low battery.
  program: [apcupsd, upsmon, nut-monitor]
  match: '(?:Power failure\.|UPS (?P<ups>\S+) on battery|Running on UPS batteries\.|(?P<low>Battery power exhausted|Battery charge below low limit|Reached remaining time percentage limit|UPS (?P<ups2>\S+) battery is low))'
  versions: when installed
  source: nut upsmon / apcupsd notifications
  severity: warning
  samples:
    - line: 'Mar 14 02:10:00 alpha upsmon[980]: UPS rackups@192.0.2.60 on battery'
      fields:
        ups: 'rackups@192.0.2.60'
    - line: 'Mar 14 02:40:00 alpha apcupsd[940]: Battery charge below low limit.'
      fields:
        low: 'Battery charge below low limit'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, still trying'
- id: power.on_battery
  kind: ups_power_failure
  general: true
  says: A program reported a power failure or that the UPS is on battery.
  match: '(?:(?:^|[,:;.] |is |now )[Rr]unning on batter|[Ss]witch(?:ed|ing) to batter|(?:is|UPS|now) on batter|[Oo]n battery (?:for|power|since)|(?:[Mm]ains|[Uu]tility|AC) power (?:is )?(?:off\b|lost|fail)|[Mm]ains (?:is |are )?(?:off\b|lost|fail)|[Pp]ower outage)(?:.*?(?P<low>[Bb]attery (?:is )?(?:low|critical))(?:[.,;!)]| and | - |$))?.*'
  versions: when installed
  source: common wording of UPS monitors and site scripts
  severity: warning
  samples:
    - line: 'Mar 14 02:10:00 alpha ups-watch[980]: Utility power failed'
      fields: {}
    - line: 'Mar 14 02:10:00 alpha ups-watch[980]: UPS on battery, battery is low'
      fields: {low: battery is low}
    - line: 'Mar 14 02:10:00 alpha ups-watch[980]: UPS on battery, charge 98%, battery low threshold 20%'
      fields: {}
  not:
    - 'Mar 14 02:10:00 alpha ups-watch[980]: no longer running on battery'
- id: ipmi.sel_over
  kind: bmc_event_over
  timeline: true
  guard: true
  says: The BMC reported that a sensor condition has cleared (deasserted).
  program: [ipmievd, ipmiutil]
  match: '(?P<event>.+ [Dd]easserted)'
  versions: when SEL output is in the bundle
  source: 'ipmitool:src/ipmievd.c'
  severity: info
  samples:
    - line: 'Mar 14 02:22:00 alpha ipmievd[1301]: Power Supply sensor PS2 Status - Power Supply input lost (AC/DC) Deasserted'
      fields:
        event: 'Power Supply sensor PS2 Status - Power Supply input lost (AC/DC) Deasserted'
  not:
    - 'Mar 14 02:22:00 alpha ipmievd[1301]: Watchdog2 sensor watchdog Hard Reset'
- id: ipmi.sel
  kind: bmc_event
  says: The BMC recorded an event in its system event log (SEL).
  program: [ipmievd, ipmiutil]
  match: '(?P<event>Watchdog2? .*(?:Hard Reset|Timer (?:expired|interrupt))|(?:Power Supply|Fan sensor|Temperature|Voltage|Memory|Processor|Drive Slot|Power Unit) .*(?:AC lost|input lost|[Ff]ailure|fault|Fault|Lower Critical|Lower Non-recoverable|Upper Critical|Upper Non-recoverable|Redundancy Lost|Uncorrectable|Thermal Trip).*|Power Unit .*(?:Power off|AC lost|Power cycle)|OS (?:Stop|Critical Stop).*|Critical Interrupt .*)'
  versions: when SEL output is in the bundle
  source: ipmitool/ipmievd SEL text (format differs per vendor)
  severity: notice
  samples:
    - line: 'Mar 14 02:22:00 alpha ipmievd[1301]: Watchdog2 sensor watchdog Hard Reset'
      fields:
        event: 'Watchdog2 sensor watchdog Hard Reset'
    - line: 'Mar 14 02:22:00 alpha ipmievd[1301]: Fan sensor FAN3 Lower Critical going low (Reading 0.00 < Threshold 500.00 RPM)'
      fields:
        event: 'Fan sensor FAN3 Lower Critical going low (Reading 0.00 < Threshold 500.00 RPM)'
  not:
    - 'Mar 14 02:14:07 alpha kernel: watchdog: watchdog0: watchdog did not stop!'
- id: ups.shutdown
  kind: ups_shutdown_started
  says: The UPS daemon is shutting down the node because the battery is low or a configured limit was reached.
  program: [apcupsd, upsmon, nut-monitor, upssched-cmd, wall]
  match: '(?:Initiating system shutdown!|Executing automatic power-fail shutdown|Auto logout and shutdown proceeding)'
  versions: 'apcupsd 3.14; NUT 2.7 and later'
  source: 'apcupsd:src/action.c; networkupstools/nut:clients/upsmon.c'
  severity: alert
  samples:
    - line: 'Mar 14 03:00:12 alpha apcupsd[940]: Initiating system shutdown!'
      fields: {}
    - line: 'Mar 14 03:00:12 alpha upsmon[811]: Executing automatic power-fail shutdown'
      fields: {}
  not:
    - 'Mar 14 03:00:12 alpha apcupsd[940]: apcupsd shutdown succeeded'
- id: ups.timer_ended
  kind: ups_timer_ended
  says: A timer of the UPS daemon expired and triggered its script. Such timers usually start when the UPS switches to battery power.
  program: [upssched]
  match: '^Event: (?P<timer>\S+)'
  versions: 'NUT 2.7 and later'
  source: 'networkupstools/nut:clients/upssched.c (checktimers)'
  severity: info
  samples:
    - line: 'Mar 14 03:05:14 alpha upssched[2372]: Event: on-battery-too-long'
      fields:
        timer: on-battery-too-long
  not:
    - 'Mar 14 03:00:14 alpha upssched[2372]: New timer: on-battery-too-long (300 seconds)'
- id: ups.contact_lost
  kind: ups_contact_lost
  says: The UPS daemon lost communication with the UPS.
  program: [apcupsd, upsmon, nut-monitor]
  match: '(?:Communications with UPS(?: (?P<ups>\S+))? lost|UPS \[?(?P<ups2>[^\s\]]+)\]? (?:is unavailable|was last known to be .{1,60}not communicating)|UPS \[(?P<ups3>[^\s\]]+)\](?: failed|: connect failed)|loss of comm with (?P<ups4>NIS master))'
  versions: 'apcupsd 3.14; NUT 2.7 and later'
  source: 'networkupstools/nut:clients/upsmon.c; apcupsd:src/apcevents.c'
  severity: warning
  samples:
    - line: 'Mar 14 03:00:02 alpha upsmon[811]: Communications with UPS eaton@198.51.100.7 lost'
      fields:
        ups: 'eaton@198.51.100.7'
    - line: 'Mar 14 03:00:02 alpha nut-monitor[811]: UPS [eaton@198.51.100.7] was last known to be not fully online and currently is not communicating, assuming dead'
      fields:
        ups2: 'eaton@198.51.100.7'
    - line: 'Mar 14 03:00:02 alpha apcupsd[940]: Communications with UPS lost.'
      fields: {}
    - line: 'Mar 14 03:00:02 alpha apcupsd[940]: Shutdown because loss of comm with NIS master while on batteries.'
      fields:
        ups4: 'NIS master'
  not:
    - 'Mar 14 03:00:12 alpha upsmon[811]: Communications with UPS eaton@198.51.100.7 established'
- id: ups.contact_back
  kind: ups.contact_back
  says: The UPS daemon communicates with the UPS again.
  program: [apcupsd, upsmon, nut-monitor]
  match: 'Communications with UPS (?:(?P<ups>\S+) established|restored)'
  versions: 'apcupsd 3.14; NUT 2.7 and later'
  source: 'networkupstools/nut:clients/upsmon.h; apcupsd:src/action.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:12 alpha upsmon[811]: Communications with UPS eaton@198.51.100.7 established'
      fields:
        ups: 'eaton@198.51.100.7'
    - line: 'Mar 14 03:00:12 alpha apcupsd[940]: Communications with UPS restored.'
      fields: {}
  not:
    - 'Mar 14 03:00:02 alpha apcupsd[940]: Communications with UPS lost.'
- id: ups.power_back
  kind: ups.power_back
  says: The UPS is running on utility power again.
  program: [apcupsd, upsmon, nut-monitor]
  match: '(?:UPS (?P<ups>\S+) on line power|Power is back\. UPS running on mains|Mains returned\. No longer on UPS batteries)'
  versions: 'apcupsd 3.14; NUT 2.7 and later'
  source: 'networkupstools/nut:clients/upsmon.h; apcupsd:src/action.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:12 alpha upsmon[811]: UPS eaton@198.51.100.7 on line power'
      fields:
        ups: 'eaton@198.51.100.7'
    - line: 'Mar 14 03:00:12 alpha apcupsd[940]: Power is back. UPS running on mains.'
      fields: {}
  not:
    - 'Mar 14 03:00:02 alpha upsmon[811]: UPS eaton@198.51.100.7 on battery'
- id: ups.shutdown_forced
  kind: ups.shutdown_forced
  says: The NUT server has the forced shutdown (FSD) flag of a UPS set, so every monitor of that UPS shuts its host down.
  program: [upsmon, nut-monitor]
  match: 'UPS (?P<ups>\S+): forced shutdown in progress'
  versions: 'NUT 2.7 and later'
  source: 'networkupstools/nut:clients/upsmon.h'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha nut-monitor[811]: UPS eaton@198.51.100.7: forced shutdown in progress'
      fields:
        ups: 'eaton@198.51.100.7'
  not:
    - 'Mar 14 03:00:12 alpha nut-monitor[811]: Auto logout and shutdown proceeding'
- id: ups.shutdown_requested
  kind: ups.shutdown_requested
  says: A person or script requested a forced shutdown with `upsmon -c fsd`. This does not prove a power failure.
  program: [upsmon, nut-monitor]
  match: 'User requested FSD'
  versions: 'NUT 2.7 and later'
  source: 'networkupstools/nut:clients/upsmon.c (user_fsd)'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha nut-monitor[811]: Signal 10: User requested FSD'
      fields: {}
  not:
    - 'Mar 14 03:00:12 alpha nut-monitor[811]: Signal 15: exiting'
