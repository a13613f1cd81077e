## Ownership chart

figure-workload = 提交是假定的，未经模拟：自动提交，每个分区每秒 { $produced } 条记录，每秒最多处理 { $processed } 条。
figure-simulated-workload = 提交来自模拟；每个分区每秒 { $produced } 条记录，每秒最多处理 { $processed } 条。
figure-static-run = { $protocol }，静态成员
