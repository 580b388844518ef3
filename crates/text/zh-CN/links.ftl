### Links and saved files

## Errors of links

link-not-a-link = 链接不是以 #v1. 开头
link-newer = 链接的版本为 { $version }，需要更新的 RegionScope，请刷新页面
link-too-long = 链接过长
link-damaged = 链接不完整或已被修改，请重新复制整个链接
query-unknown = 未知参数 { $name }。可用：incident、a 至 d、at、seed
query-twice = 参数 { $name } 出现了两次
query-no-incident = 缺少参数 incident。可用：{ $incidents }
query-unknown-incident = 未知的 incident { $id }。可用：{ $incidents }
query-unknown-release = { $world } 的版本 { $found } 未知。可用：{ $releases }
query-gap = 参数 { $world } 需要同时指定其前一个参数
query-not-a-number = { $name } 须为不超过 { $most } 的整数，而不是 { $found }
