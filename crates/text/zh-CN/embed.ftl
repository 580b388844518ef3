### The header, the first screen and embeds

## Header

header-playground = 沙盒
header-incidents = 故障案例
header-lab = 实验室
header-manual = 手册
header-menu = 菜单
header-site = 站点

## 手册

manual-contents = 目录
manual-overview = 概述
manual-outline = 本页内容
manual-previous = 上一篇
manual-next = 下一篇
manual-back-to-picture = 返回插图
manual-untranslated = 本页暂无中文版，以下为英文原文。

## Pages

front-title = RegionScope：浏览器中的 TiKV 集群模拟器
front-description = 停止 store、执行 unsafe recovery、修改 TiFlash 副本，并排比较两个 TiKV 版本。
incidents-description = 逐步模拟 TiKV 的 bug 和故障。你可以在任意一步亲手操作模拟集群。store 是存放数据的服务器，Region 是其中的一段数据，PD 负责协调各个 store。
poster-starting = 正在加载模拟器…
poster-kept = 正在加载模拟器，随后执行你的操作。
poster-start = 启动模拟集群
poster-no-script = 模拟需要 JavaScript。未启用时仍可阅读故障案例。
parameter-invalid = 参数 { $given } 无效，应为：{ $expected }
parameter-region = Region 的 ID，或单词“ranges”
parameter-sequence = Region 的 ID
parameter-poster = 嵌入对话框生成的完整代码

## The embed dialog

embedding-title = 嵌入你的文档
embedding-open = 嵌入…
embedding-local = RegionScope 运行在本机地址上，因此下面的代码只能在这台电脑上使用。
embedding-publish = 要让其他读者看到，请把站点发布到 Web 服务器，或发给他们一个 HTML 文件。
embedding-file-command = 运行 `regionscope figure` 并加上 `--single-file`，即可生成该文件。
embedding-step = 步骤
embedding-start = 起点
embedding-start-moment = 当前时刻
embedding-start-healthy = 健康的集群
embedding-theme = 主题
embedding-theme-system = 自动
embedding-theme-light = 浅色
embedding-theme-dark = 深色
embedding-language = 语言
embedding-side = 窄 iframe 中显示的版本
embedding-column = iframe 宽度
embedding-column-wide = 640 px 或更宽
embedding-column-narrow = 小于 640 px
embedding-poster = 在代码中包含图片
embedding-actions = 读者可以
embedding-action-switch = 停止和启动 store
embedding-action-fail = 制造其他故障
embedding-action-recovery = 执行 unsafe recovery
embedding-action-tiflash = 设置 TiFlash 副本
embedding-action-scale = 扩容和缩容
embedding-action-write = 写入数据
embedding-action-pd = 操作 PD
embedding-action-region = 变更 Region
embedding-preview = 预览
embedding-html = HTML
embedding-markdown = Markdown（embed.js 会把此链接替换为 iframe）
story-not-simulated = 下一条命令未经模拟。
story-test-outage = 用于测试的故障，请勿在真实集群上执行：
story-refused = 此命令会被拒绝：
story-refused-in = 此命令在 { $releases } 上会被拒绝：
story-long-answer = 输出共 { $count } 行
story-answer-in = { $release }：
story-answer-accepted = （接受该命令）
story-answer-differences = { $release } 中不同的行：
story-host-of-store = { $host }（store { $store }）
story-simulated = 模拟集群
story-printed-frame = 此处仅为故事的一部分。完整的故事见：
story-page-simulated = 本页的图片和命令输出均来自模拟集群（{ $releases }）。
story-page-stands-for = { $release } 到 { $last } 的所有补丁版本，模拟行为都相同。
story-page-live = 打开交互式模拟
story-page-picture = 第 { $step } 步之后的模拟集群：{ $summary }
story-page-verdict = 这一步之后，集群的状态为{ $verdict }。
story-page-verdict-in = 这一步之后，{ $release } 集群的状态为{ $verdict }。
story-page-answer = 模拟输出：
expect-story-layout = `talk`
