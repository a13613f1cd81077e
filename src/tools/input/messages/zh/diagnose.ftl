## Symptoms without a cause

error-named = { $name }（{ $code }）：{ $meaning }

## Inputs

file-damaged = 压缩数据被截断、已损坏或已加密，只读取了此前的部分。
file-archive-limit = 未读取：归档大于 { $limit } MiB 或嵌套过深。请先解压。
file-encoding = 第 { $line } 行未读取，因为它不是 UTF-8，或文件混用了多种编码。其他行也可能缺失。请将整个文件保存为 UTF-8。
