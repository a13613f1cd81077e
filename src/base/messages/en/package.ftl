### Messages of the npm package. The ids are also the public codes of `OrreryError`: never rename one.

## Location of an error

place-text = { $message } ({ $path }, line { $line }, column { $column })
place-path = { $message } ({ $path })

## Invalid arguments

argument-type = { $name } must be { $expected }; got { $found }
argument-missing = { $name } is missing; it must be { $expected }
argument-surrogate = { $name } holds a lone surrogate at index { $index }, so it has no UTF-8 form
argument-range = { $name } must be an integer from { $low } to { $high }; got { $found }
argument-unsafe = { $name } holds { $found } at { $path }: beyond 2^53-1 a number is not exact, so pass the JSON text instead
argument-value = { $name } holds { $found } at { $path }, which JSON cannot express
argument-unknown = { $name } has an unknown option "{ $option }"; known here: { $known }
argument-twice = { $name } has two entries with the path "{ $path }"
snapshot-missing = the scenario starts from the files of "{ $folder }": pass them as the option "snapshot"
argument-freed = this { $name } was freed; make a new one
argument-invalid = { $name } is invalid: { $reason }

## A volume cannot be opened

volume-missing = { $path }: there is nothing here ({ $reason })
volume-no-archive = { $path }: neither a .tar nor a .tar.gz nor a .zip, which are the archives that can be read
volume-no-volume = { $path }: nothing in this archive belongs to a __cluster directory
volume-unread = { $path }: no __cluster directory in this archive as far as it can be read: { $reason }
volume-several = { $path }: several volumes in one archive ({ $folders }); pack the one that is meant
volume-nothing = { $path }: no bytes came
volume-pipe = { $path }: more than { $limit } bytes came; save them as a file and name that
volume-not-found = { $path }: no __cluster here: neither assignment.json nor __consumer_offsets, txn_state, producer_ids, producer_fences or marker_queue
volume-closed = { $path }: cannot be entered ({ $reason })
volume-secret = { $path }: credentials and access rules are never read
volume-link = { $path }: a link; name the folder that it leads to
volume-not-a-file = { $path }: neither a directory nor a regular file
usage-file = { $path }: cannot be read ({ $reason })

## A file in a volume was not read

problem-link = a link: not followed, because it may lead out of the volume
problem-special = neither a file nor a directory: not opened
problem-size = { $bytes } bytes, at most { $limit } are read
problem-total = not read: the files before it have { $limit } bytes together
problem-count = only the first { $limit } files and directories are listed
problem-sparse = a file with holes, as no broker writes it: not unpacked
problem-encrypted = encrypted: not read
problem-method = compressed by method { $method } of the zip format; only 8 (deflate) and 0 (none) are read
problem-absolute = its name in the archive begins with a slash: not read; pack it with a relative name
problem-leads-out = its name in the archive leads out of the folder (..): not read
problem-long-name = its name in the archive takes more than { $limit } bytes: not read
problem-twice = more than one entry of the archive has this name: none is read
problem-damaged = damaged in the archive, or cut off
problem-unpacked = the archive unpacks to more than { $limit } bytes; what follows is missing
problem-broken = the archive is cut off or damaged after byte { $at }; what follows is missing
problem-secret = credentials and access rules are never read
problem-utf8 = not UTF-8
problem-read = cannot be read ({ $reason })
problem-name = the name is not UTF-8; it is shown with replacement characters
