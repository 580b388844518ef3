### The static pages and their figure

## 图

figure-before = { $program } { $next } 开发版
figure-master = master 分支
figure-proposed = 建议的修复
figure-unreleased = 尚未发布
figure-said-of = { $release }：{ $sentence }
figure-your-release = 你的版本 { $asked } 在这里的表现与 { $release } 相同。
figure-line-fixed = 你的版本 { $line } 从 { $patch } 起修复了此问题。
figure-line-changes = 你的版本 { $line } 从 { $patch } 起在这里的表现与 { $release } 相同。
incidents-start-here = 从这里开始
incidents-recovery = unsafe recovery 出错
incidents-tiflash = TiFlash 副本无法补齐
incidents-lookups = store 之间互相找不到
incidents-records = 副本或记录卡住
incidents-other = 其他故事
incidents-fixed-from = { $release } 起
affected-field = 你的版本
affected-field-example = 例如 { $release }
affected-field-hint = 请输入完整的版本号，例如 { $release }。
affected-heading = 我的版本受影响吗？
affected-count = 在这 { $total } 个故障案例中，{ $release } 受其中 { $count } 个影响。
affected-unknown-release = 未知：没有 { $release } 的模拟结果。
affected-patch-fixes = { $count ->
    [0] 最新的补丁版本 { $release } 没有修复其中任何一个。
   *[other] 最新的补丁版本 { $release } 修复了其中 { $count } 个。
}
affected-lts-fixes = { $count ->
    [0] 最新的 LTS 版本 { $release } 没有修复其中任何一个。
   *[other] 最新的 LTS 版本 { $release } 修复了其中 { $count } 个。
}
affected-upgrade-brings = 升级到 { $release } 会带来另外 { $count } 个案例：{ $titles }。
affected-without-fix = 影响 { $release } 的案例中，有 { $count } 个还没有任何 LTS 版本修复。
affected-not-known = 另有 { $count } 个案例无法在 { $release } 上模拟，结果未知。
affected-no-fix = 修复尚未发布
affected-other-bug = 在该版本中，这个故事会遇到另外 { $count } 个 bug：
affected-other-bugs-short = 在你的版本中，这次事故中的故障还会触发
affected-caveat = 以上只是这些案例的模拟结果，并非所有已知 bug 的清单。
figure-more = 详细说明
figure-why = 为什么？
figure-what-happened = 事件顺序：
figure-simulation = 模拟
figure-steps = 步骤
figure-step-count = 共 { $count } 步
figure-live = 动手试试
figure-live-cluster = 实时集群
figure-live-loading = 正在启动模拟…
figure-live-unavailable = 无法加载模拟。
figure-show-sentence = 显示这一步的说明
figure-shown-release = 显示的版本
figure-live-return = 返回案例（Esc）
figure-back = 上一步
figure-next = 下一步
figure-next-story = 下一个案例
figure-begin = 从头看起
figure-unknown = 地址中的 { $asked } 不存在。可用：{ $known }
figure-step = 第 { $step } 步，共 { $count } 步
figure-full-screen = 全屏
figure-lab = 在实验室中打开
figure-return = 返回案例（Page Up）
figure-fixed = 已在 { $release } 中修复
figure-search = 让模拟器自己搜索 bug
cure-seconds = { $result }，模拟中用时 { $count } 秒
cure-minutes = { $result }，模拟中用时 { $count } 分钟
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
cure-wait-until = 等待，直到：{ $goal }
cure-wait-for = 等待以下数值。{ $goal }
cure-wait-running = 等待 { $count } 个 store（{ $stores }）恢复运行
cure-wait-down = 等待 PD 将 { $count } 个 store（{ $stores }）标记为 Down
cure-wait-disconnected = 等待 PD 将 { $count } 个 store（{ $stores }）标记为 Disconnected
cure-wait-leaders = 等到 store { $store } 的 leader 数为 { $bound }
cure-wait-regions = 等到 store { $store } 的 Region 数为 { $bound }
cure-wait-replicas = 等到 { $table } 每个 Region 运行中的副本数为 { $bound }
cure-wait-zones = 等到 { $table } 每个 Region 的副本所在的可用区数为 { $bound }
cure-wait-progress = 等到 { $table } 的 TiFlash 同步进度为 { $bound }%
cure-wait-operators = 等到运行中的 operator 数为 { $bound }
site-causes = 原因
site-fix = 修复改变了什么
site-sections = 本页内容
site-fix-link = 修复
site-fix-heading = 修复：{ $change }
site-fix-heading-proposed = 建议的修复：{ $change }
fix-dead-learners = unsafe recovery 会移除失效的 Learner
fix-tiflash-reports = unsafe recovery 也会询问 TiFlash store
fix-forced-commit = unsafe recovery 指定的 Leader 只等待 Voter
fix-tombstone-answer = TiKV 不再查询已移除（Tombstone）的 store 的地址
fix-needless-lookups = TiKV 不再查询已经用不到的 store 的地址
fix-blacklist = TiKV 会继续查询 PD 还不认识的 store 的地址
fix-residual-joint = 即使没有需要降级为 Learner 的故障 Voter，store 也会向 PD 上报
fix-store-delete-check = PD 同意下线 TiKV store 之前，只统计剩余的 TiKV store
fix-empty-store = PD 掌握所有 Region 之后，才判定 store 已清空
fix-stored-regions = PD 以 Leader 的上报为准，丢弃已存储的 Region
fix-snapshot-cancel = 新的写入不再导致快照被取消
fix-missing-learner = PD 先补齐缺少的 TiFlash 副本
fix-recovery-timeout = unsafe recovery 超时后，PD 会结束它
site-fix-before = { $next } 之前的开发版
site-fix-pull-request = PR { $name }
site-fix-proposed = 这个修复是我们的建议，尚未进入任何版本。
site-fix-unreleased = 已在 master 分支中修复，尚未进入任何版本。
site-fix-released = 已在 { $release } 中修复。
site-fix-also-in = 已在 { $release } 中修复。故事中展示的 { $shown } 包含同样的修复。
site-fix-also-in-master = 已在 { $release } 中修复。故事中展示的 master 分支包含同样的修复。
site-fix-simulated = { $count ->
    [one] 模拟结果：只加入这一项改动，含有 bug 的版本就和修复后的版本结局相同。
   *[other] 模拟结果：两项改动都加入后，含有 bug 的版本才和修复后的版本结局相同。
}
site-fix-play = { $count ->
    [one] 只加入这项改动，运行 { $release }
   *[other] 只加入这些改动，运行 { $release }
}
site-cures = 解决办法（在 { $release } 上模拟）
site-prevention = 预防措施（在 { $release } 上模拟）
timeline-outages = 写入中断（模拟）：{ $lengths }
timeline-no-outage = 目前没有写入中断

closing-cures = 解决办法
closing-prevention = 预防措施
poster-incident-start = 故障开始时的集群
closing-address = 亲手试一试
closing-qr-code = 该地址的二维码
closing-simulated-on = 在 { $release } 上模拟
site-show-moment = 查看对应步骤
site-simulated = 所有图示及其中的数字均为模拟结果：使用 TiKV 自身的 Raft 库，以及与 PD 对照检验过的 PD、TiKV 和 TiDB 模型。
site-repair = 修复集群
site-prevent = 避免这次故障
site-own-cluster = 或者自己试验：在一个健康的集群中逐个停止 store
notes-as-expected = ✓ 模拟结果仍与此步骤一致
notes-not-as-expected = ✕ 模拟结果已与此步骤不一致
site-offline = 设为离线可用
site-is-offline = 已可离线使用
site-downloading = 正在下载…
site-offline-failed = 下载失败，点此重试
site-not-kept = 此页面无法离线使用
site-not-kept-how = 目前无法连接网站，浏览器也没有保存这个页面。恢复联网后，请在任一事故页面或手册的底部选择“设为离线可用”，即可保存所有页面。
site-planner-not-loaded = 恢复计划程序下载失败。请检查网络后重新选择文件。如果网站在此期间已更新，请重新加载页面。
site-planner-no-worker = 浏览器未能启动用于读取文件的 Web Worker。它可能被扩展程序或管理策略拦截了：请为本站启用它、换用其他浏览器，或执行 regionscope diagnose。
site-planner-no-wasm = 此浏览器无法使用 WebAssembly，而本页面需要它来读取文件。它可能被安全设置或管理策略禁用了：请为本站启用它、换用其他浏览器，或执行 regionscope diagnose。
site-not-copied = 浏览器不允许在此页面复制
site-missing = 没有这个页面。以下是所有故障案例：
site-source = 来源：
site-what-helps = 原因与解决办法

## 案例的旋钮

dial-heading = 什么情况下会发生？
dial-milliseconds = { $count } ms
dial-seconds = { $count } 秒
dial-minutes = { $count } 分钟
dial-hours = { $count } 小时
dial-story = （案例）
dial-run-title = { $label }：{ $value }
dial-release-and = { $release }，{ $words }
dial-at-end = 结束时
dial-result = { $runs } 次运行中发生了 { $count } 次
dial-legend = 每个取值模拟运行五次：✕ 表示发生，✓ 表示未发生。
dial-pictured = 图中是带下划线的那次运行。
dial-caveat = 真实集群的临界值可能不同，请勿把这里的任何取值当作安全的设置。
dial-play = 播放这次运行
dial-not-loaded = 图片下载失败。移动滑块可重试。

## 真实集群上的结果

real-heading = 在真实集群上
real-reproduced = Bug 已在真实的 TiKV 和 PD 上复现
real-reproduced-short = Bug 已实测复现
real-other-timing = Bug 已在真实的 TiKV 和 PD 上复现，但时序不同
real-other-timing-short = Bug 已实测复现，但时序不同
real-modelled = 仅经过模拟，依据源码建模
real-modelled-short = 仅经过模拟
real-held = 在真实集群上有效
real-absent-later = 较新的版本中未出现该 bug
real-absent-why = 我们没有在较早的版本上复现这个 bug，所以这个结果不能证明该修复有效。
real-worked = 在真实集群上奏效
real-worked-in-part = 在真实集群上部分奏效
real-failed-too = 在真实集群上同样失败
real-agreed = 实测结果一致
real-contradicted = 实测结果不一致
real-only-simulated = 仅经过模拟
real-bug = Bug
real-bug-not-tried = 我们没有在真实程序上尝试复现这个 bug。
real-fix = 代码修复
real-cures = 解决办法
real-cures-tried = 共 { $count } 个，在真实集群上实测了 { $tried } 个
real-cures-show = 查看每个办法及其结果
real-tried-on = 实测环境：{ $programs }
real-limits = 每项结果都来自单台机器上的一次运行，较长的等待有所缩短。没有使用真实的 TiFlash 和 TiDB；只有注明之处使用了 TiUP。
real-limits-bug = Bug（{ $programs }）只在单台机器上实测过，没有使用真实的 TiFlash、TiDB 和 TiUP，修复则仅经过模拟。
real-limits-both = Bug（{ $programs }）和修复（{ $fixed }）只在单台机器上实测过，没有使用真实的 TiFlash、TiDB 和 TiUP。
real-limits-modelled = 这个故事是模拟的：我们没有在真实发布的版本上复现这个 bug。
real-method = 方法与实测记录（英文）
real-finding = 本项目发现的 bug：复现步骤与原因（英文）
real-found-here = 本项目发现
real-legend-seen = “Bug 已实测复现”：我们在真实的 TiKV 和 PD 上复现了这个 bug，版本不一定与故事相同。测试未使用 TiDB，并用一个 TiKV store 代替 TiFlash。
real-legend-timing = “时序不同”：完全按故事的步骤实测时没有出现。
real-legend-simulated = “仅经过模拟”：参照源码建模，尚未实测复现。
real-legend-marks = ✕ 表示有这个 bug 的版本，✓ 表示已修复的版本。
real-legend-proposed = “建议的修复”由本项目提出，尚未进入任何版本。
real-legend-numbers = 以 26 开头的版本比 8.5 更新。

## 术语表

term-tikv = 存放 TiDB 数据的分布式键值存储。它把数据切分为多个 Region，并用 Raft 复制每个 Region。
term-tiflash-engine = TiDB 的列式存储。它从 TiKV 复制指定的表，用于分析查询。
term-raft = 使 Region 各副本保持一致的协议。leader 把每次写入追加到日志，多数 voter 确认后，写入即提交。
term-follower = 不是 leader 的 voter。它复制 leader 的日志，并可在 leader 故障时当选。
term-address-cache = store 从 PD 获得的其他 store 的地址。每条记录有效 60 秒，过期后建立新连接需要重新进行地址解析。
name-address-cache = 地址缓存
name-blacklist = 黑名单

# The line that says what is running while a step of a story plays.
running-line = 当前：{ $clause }。
running-refused = { $clause }（被拒绝）
running-refused-in = { $clause }（在 { $releases } 中被拒绝）
running-stop = { $count ->
   *[other] { $stores } 停止
}
running-start = { $count ->
   *[other] { $stores } 启动
}
running-restart = { $count ->
   *[other] { $stores } 重启
}
running-join = { $count ->
   *[other] { $stores } 加入集群
}
running-lose-disk = { $count ->
   *[other] { $stores } 的磁盘丢失
}
running-recover = 执行 unsafe recovery，移除 { $stores }
running-recover-detected = 执行 unsafe recovery，移除 PD 没有记录或已是 Tombstone 的 store
running-pd-new-cluster = PD 的一个成员单独启动，成为新集群
running-pd-recover = `pd-recover` 修复 PD，下次启动时生效
running-pd-rebuild = 用 `pd-recover` 重建 PD
running-max-replicas = 把 PD 的 `max-replicas` 设为 { $count }
running-writes = 客户端写入 { $tables }
running-writes-end = 客户端停止写入 { $tables }
running-all-tables = 所有表
running-tiflash = 把 { $tables } 的 TiFlash 副本数设为 { $count }
running-tiup = TiUP 对 { $stores } 执行 `{ $action }`
running-wait-seconds = 等待 { $count } 秒
running-wait-minutes = 等待 { $count } 分钟
running-wait = 等待
work-awaits = 恢复在等待 store { $store } 的报告
work-collect = 恢复正在收集各 store 的报告
work-destroy = 恢复正在销毁日志最新的 TiFlash Learner
work-force = 恢复正在强制一个幸存的副本成为 Leader
work-demote = 恢复正在取消故障成员的投票权
work-create-empty = 恢复正在为丢失的数据创建空 Region
work-exit = 恢复正在退出 Force Leader 状态
work-pd-election = PD 正在选举 leader
work-blacklisting = PD 找不到 store { $target }，于是 store { $owner } 把它加入黑名单
work-lookups = 地址查询失败，不断重试
work-election = Voter 正在选举 Leader
work-reports = PD 在等待 Leader 上报
work-adding = PD 正在添加副本
work-moving = PD 正在迁移副本
work-removing = PD 正在移除副本
figure-fixed-by = 修复：{ $name }
figure-playing = 正在播放
figure-replay = 重播
figure-replay-key = 重播 (R)
story-in-simulation = 在模拟中：{ $clause }
site-plan = 检查你的集群

## The ending of the introduction

basics-review = 回顾术语
basics-ending = 现在你可以看懂一个真实的 TiKV bug 了。
basics-ending-hint = 接下来的导览会重现它。选择术语可以回看对应的步骤。
basics-ending-review = 选择术语可以回看对应的步骤。
basics-tour = 开始导览
basics-store = Store
basics-store-means = 其他页面对服务器的称呼
basics-replica = 副本
basics-replica-means = 其他页面对拷贝的称呼
basics-leader-means = 接收写入的那份拷贝
basics-follower-means = 从 Leader 接收写入、并参与投票的拷贝
basics-majority = 多数派
basics-majority-means = 超过半数的有投票权的拷贝，写入和选举都离不开它
basics-region = Region
basics-region-means = 数据的一部分，有自己的拷贝和 Leader
basics-pd = PD
basics-pd-means = 协调者，记录拷贝的位置，并补上丢失的拷贝
basics-cache-means = 服务器从 PD 得到的地址
basics-learner-means = 不投票、也不能当 Leader 的拷贝
basics-recovery-means = 多数派丢失后的最后手段，可能丢失写入
