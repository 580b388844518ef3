### The static pages and their figure

## 副本的标记

mark-replica = 副本
mark-behind = 等待 snapshot 的副本
mark-leaderless = 没有 leader 的副本
mark-tiflash = TiFlash 副本
mark-tiflash-partly = 不完整的 TiFlash 副本
mark-awaited = 缺少 TiFlash 副本
mark-dead = 无响应，但仍是成员

## 图中的表格

figure-store = store
figure-zone = { $name }
figure-zone-stopped = { $name }，已停止
figure-index = { $region } 索引
figure-states = PD 中的状态
figure-no-record = 无
figure-lookups = 未知 store

## 图

figure-same = 目前表现相同
figure-both = { $first } 和 { $second }
figure-before = TiKV { $next } 之前的版本
figure-master = master 分支
figure-proposed = 建议的修复
figure-regions = { $count } 个 Region
figure-more = 详细说明
figure-why = 为什么？
figure-what-happened = 事件顺序：
figure-back = 上一步
figure-next = 下一步
figure-begin = 看看原因
figure-unknown = 地址中的 { $asked } 不存在。可用：{ $known }
figure-step = 第 { $step } 步，共 { $count } 步
figure-full-screen = 全屏
figure-lab = 在实验室中查看此步骤
figure-return = 返回案例（Page Down）
cure-seconds = { $result }，用时 { $count } 秒
cure-minutes = { $result }，用时 { $count } 分钟
cure-works = 有效
cure-fails = 无效
cure-commands = 命令
cure-watch = 查看过程
cure-wait-seconds = 等待 { $count } 秒
cure-wait-minutes = 等待 { $count } 分钟
cure-load-off = 暂停客户端写入
cure-load-on = 恢复客户端写入
cure-add-stores = 扩容：增加 store { $stores }
cure-metrics = 查看地址解析的监控指标
cure-wait-until = 等到满足此条件：{ $goal }
site-incidents = 故障案例
site-lab = 实验室
site-causes = 为什么会这样
site-cures = 现在可以怎么做（在 { $release } 上模拟）
site-prevention = 如何提前避免（已在 { $release } 上验证）
site-show-moment = 查看对应步骤
site-simulated = 本站内容均为模拟结果：使用 TiKV 自身的 Raft 库，以及与 PD 对照检验过的 PD、TiKV 和 TiDB 模型。
site-repair = 修复集群
site-prevent = 避免这次故障
site-own-cluster = 或者在一个健康的集群中逐个停止 store
site-embed = 嵌入你的文档
site-embed-picture = 带有案例链接的图片，可用于任何支持 Markdown 的地方：
site-embed-frame = 使用 iframe 可直接显示交互图。可以在地址后添加 ?step=3、?theme=dark 或 ?lang=en：
embed-choose = 选择显示内容
embed-step = 步骤
embed-theme = 主题
embed-system = 跟随读者的系统
embed-light = 浅色
embed-dark = 深色
embed-language = 语言
embed-release = 窄栏中显示的版本
embed-both = 第一个
embed-column = 栏宽
embed-wide = 640 px 或更宽
embed-narrow = 更窄
embed-markdown = Markdown：带有案例链接的图片
embed-html = HTML：交互图
embed-preview = 预览
embed-close = 关闭
notes-as-expected = ✓ 模拟结果仍与此步骤一致
notes-not-as-expected = ✕ 模拟结果已与此步骤不一致
site-offline = 设为离线可用
site-is-offline = 已可离线使用
site-downloading = 正在下载…
site-offline-failed = 下载失败，点此重试
site-planner-not-loaded = 恢复计划程序下载失败。请检查网络后重新选择文件。如果网站在此期间已更新，请重新加载页面。
site-not-copied = 浏览器不允许在此页面复制
site-missing = 没有这个页面。以下是所有故障案例：
site-source = 来源：
site-what-helps = 原因与解决办法
