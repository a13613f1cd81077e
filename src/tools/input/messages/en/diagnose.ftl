## Symptoms without a cause

error-named = { $name } ({ $code }): { $meaning }{" "}

## Inputs

# shared
file-damaged = The compressed data is cut off, damaged or encrypted. Only the part before that was read.
file-archive-limit = Not read: the archive is larger than { $limit } MiB or nested too deeply. Unpack it first.
file-encoding = Line { $line } was not read, because it is not UTF-8 or the file mixes encodings. Other lines may be missing too. Save the whole file as UTF-8.
