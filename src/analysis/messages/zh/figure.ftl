## Ownership chart

figure-workload = 积压按每分区每秒 { $produced } 条记录、最多处理 { $processed } 条并自动提交计算。
figure-static-run = { $protocol }，静态成员
