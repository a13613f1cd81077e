## Symptoms without a cause

error-named = { $name }（{ $code }）：{ $meaning }

## Inputs

file-damaged = 压缩数据被截断、已损坏或已加密，只读取了此前的部分。
file-archive-limit = 未读取：归档大于 { $limit } MiB 或嵌套过深。请先解压。
