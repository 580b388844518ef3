# Lesson files
expect-variant = 变体的编号，如 `17`
expect-vary-names = 大写的名称，如 `A,B`
expect-vary-values = 取值，如 `1..9` 或 `z1,z2,z3`
expect-vary-enough = 不少于名称数量的取值
limit-vary = 个可变名称
limit-vary-values = 个取值（`from` 之后）
expect-input-mode = `clicks` 或 `commands`
expect-term = 术语表中的术语，如 `region`
expect-ask = 先有 `ask`，再有其 `choice`
expect-choice = 先有 `choice`，再有其 `if`
expect-goal = 先有目标，再有其 `say`
expect-exercise-first = 先有 `exercise`，再有其 `solution` 或 `mistake`
expect-kept = `voters at least N`、`tiflash replicas TABLE at least N` 或 `given-up stores stopped`
expect-allowance = `lost writes`、`stopped STORE`、`drop TABLE` 或 `unwritable TABLE`
missing-lf = LF：各行只以 CR 结尾，请以 LF 或 CRLF 换行符重新保存文件
missing-hint = `when` 之后的 `hint`

# Conditions
wait-replicas = 等待表的每个 Region 有指定数量的 voter 在运行
wait-zones = 等待表的每个 Region 的 voter 分布在指定数量的可用区
wait-starts = 等待 store 的启动次数达到指定数量
wait-operators = 等待运行中的 operator 达到指定数量
wait-evicted = 等待被驱逐 leader 的 store 达到指定数量
wait-tiflash-replicas = 等待表设置的 TiFlash 副本数达到指定数量
wait-slow-leaders = 等待慢盘 store 上的 leader 达到指定数量
goal-replicas = { $table } 每个 Region 运行中的副本数：{ $bound }
goal-zones = { $table } 每个 Region 的副本所在的可用区数：{ $bound }
goal-starts = store { $store } 的启动次数：{ $bound }
goal-operators = 运行中的 operator 数：{ $bound }
goal-evicted = 被驱逐 leader 的 store 数：{ $bound }
goal-tiflash-replicas = { $table } 设置的 TiFlash 副本数：{ $bound }
goal-slow-leaders = 慢盘 store 上的 leader 数：{ $bound }

# The judge
harm-dropped = 表 { $table } 已被删除
harm-forbidden = 本任务不允许使用 `{ $command }`
harm-never = 集群进入了任务不允许的状态：`{ $state }`
harm-late = 未能在 { $time } 内达成目标
harm-downtime = 表不可写的时间超过了 { $time }
harm-failures = 失败的写入超过了任务允许的 { $most } 次
harm-unwritable = { $table } 开始时可写，现在不可写
harm-few-voters = 有 Region 剩下的 voter 不足，应有 { $count } 个。
harm-few-voters-configured = PD 配置的 voter 数过少，每个 Region 应有 { $count } 个。
harm-few-tiflash = { $table } 剩下的 TiFlash 副本不足，应有 { $count } 个。
harm-few-tiflash-configured = { $table } 设置的 TiFlash 副本数过少，应有 { $count } 个。
harm-given-up = 启动了已被 unsafe recovery 放弃的节点（store { $stores }）。这类节点必须保持停止：如果它的数据还在，旧副本可能与恢复后的 Region 冲突。
harm-stopped-writes = 客户端已停止写入
harm-outage = 操作导致业务中断超过 { $time }
blame-command = { $harm }。起因是 `{ $command }`。
blame-pd = { $harm }。`{ $command }` 使 PD 失去 leader，TiDB 因此无法开启任何事务。
blame-election = { $harm }。`{ $command }` 停止了 store { $store }，Region { $region } 只能等待重新选举。
blame-majority = { $harm }。`{ $command }` 停止了 store { $store }，Region { $region } 因此失去多数派。
blame-network = { $harm }。`{ $command }` 切断了 Region { $region } 各 voter 之间的连接。
blame-space = { $harm }。`{ $command }` 占满了 store { $store } 的磁盘。
foul-release = 练习必须从 { $release } 开始，且不能修改其行为
foul-seed = 本次运行的种子与练习不同
foul-early = 练习开始之前执行了 `{ $command }`
foul-steps = 练习之前的步骤没有按原样执行

# Checking a lesson
check-no-goal = 课程需要一个 `exercise`，且至少有一个目标
check-no-solution = 练习需要一个 `solution`
check-placeholder = 没有任何 `vary` 行声明 { $name }
check-term = 术语表中没有 `{ $term }`。现有术语：{ $known }
check-act = 带 `act` 的步骤必须以命令或查询开头
check-rows = { $table } 的部分行不属于任何 Region。请让它的第一个 Region 从 `rows ..` 开始，且不要留下空隙
check-choices = 模拟结果表明 { $all } 个选项中有 { $right } 个正确。预测题需要恰好一个正确选项和至少一个错误选项
check-starts-solved = 任务开始时目标就已达成
check-waiting = 仅靠等待就能完成任务。请增加目标或时限，如 `within 10m`
check-solution = 参考解法未能完成任务。{ $reason }
check-mistake = 这个错误做法也能完成任务。请增加目标、`forbid` 或 `never`
check-variant = 其他变体的解法也能完成此变体。请让解法所需的某个 ID 随变体变化

# Progress
progress-foreign = 这不是 RegionScope 的进度文件
progress-newer = 此进度文件需要更新版本的 RegionScope
progress-damaged = 进度文件的第 { $line } 行已损坏
course-untitled = 自编课程
course-file-newer = 这套课程需要更新版本的 RegionScope
course-file-large = 一套课程最大为 { $limit } MiB，请将其拆分为多套
course-file-head = 第 { $line } 行：课程文件应以 `regionscope course 1` 和 `title` 开头，每一课之前须有一行 `== lesson`
course-too-large = 这套课程太大，无法生成链接。请以文件形式分发

# The table of a class
class-number = 序号
class-name = 姓名
class-exercise = 练习
class-result = 结果
class-commands = 命令数
class-hints = 提示数
class-duplicate = 重复于
class-harm = 损害
class-remark = 备注
class-typed = 命令列表
class-replay = 回放
class-solved = 已完成
class-assisted = 已完成（有辅助）
class-played = 播放了参考解法
class-not-solved = 未完成
class-not-checked = 未检查
class-unreadable = 无法打开
class-handout = 分发的题目
class-handout-remark = 这是分发给学员的题目，不是答案。如果是学员发来的，请索取通过“提交”生成的链接
class-handout-returned = 有多人发来了题目本身：{ $names }。如果其中有学员，请向其索取通过“提交”生成的链接。
class-bad-line = 第 { $line } 行：{ $problem }
class-no-run = 此地址不包含运行记录。请索取通过“提交”生成的链接
class-saw-solution = 事先查看了参考解法
class-second-attempt = 这不是第一次尝试
class-other-exercise = 这是另一个练习的答案
class-unknown-exercise = 缺少对应的课程。请提供其文件或链接以检查答案
class-changed = 同一 ID 的课程在集群、步骤、目标或参考解法上与答案不一致。请提供分发时的版本
class-over-budget = 回放到模拟时间第 { $minutes } 分钟时，计算预算已用完
class-other-variant = 这是其他姓名对应变体的答案
class-no-exercise = 此场景没有练习
class-not-begun = 练习尚未开始：缺少之前的步骤
class-open-goal = 未达成：{ $goal }
class-not-held = 目标曾经达成，但未能保持
class-no-cause = 修复之前没有指出原因
class-wrong-cause = 指出的原因有误：{ $cause }
class-true-cause = 指出了正确的原因：{ $cause }
class-leftover-setting = `{ $command }` 对 PD 的改动仍未还原，而已知的解法都不需要这项改动。
class-one-machine = 现在有 Region 依赖于单台机器：一旦 { $host } 故障，它们就会失去多数派，写入随之中断。新的 store 应部署在单独的主机上。
expect-drill = 演练的 ID，例如 `drill-dead-learners`
