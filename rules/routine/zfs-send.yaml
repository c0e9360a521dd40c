# Warnings of syncoid after which it continues.

- id: routine.syncoid-optional-feature
  match: '^WARN(?:ING)?: .* not available on .* - sync will continue without .*'
  says: The syncoid tool lacks an optional program or feature, such as mbuffer or compression, and replicates without it.
  source: sanoid, syncoid
  samples: ['syncoid[4101]: WARN: pv not available on local machine - sync will continue without progress bar.']
