# The pages of the course: overview, lessons, drills, a class and the editor.

## Overview

header-course = 课程
course-page-title = TiKV 运维入门课程 · RegionScope
course-intro = 值班之前要上的半天课程。每一课中，你先预测模拟集群的行为，再动手验证，最后独立完成一项任务。
overview-title = 从第一次写入到 unsafe recovery
overview-start = 开始第一课
overview-continue = 继续：{ $title }
overview-solved = 已完成 { $solved } 个，共 { $all } 个
overview-minutes = { $count } 分钟
overview-begun = 已开始
overview-played = 已观看解法
overview-done = 已完成
overview-all = 全部课程
overview-unknown = 课程中没有名为“{ $name }”的课、演练或页面。
overview-progress = 学习进度
overview-progress-hint = 进度只保存在当前浏览器中。如需在别处继续，请先保存为文件，再到那里加载。
overview-save = 保存为文件
overview-load = 加载文件…
overview-loaded = 已将文件中的进度合并到你的进度中。
overview-not-stored = 浏览器未能保存你的进度，离开本页面后进度将会丢失。
overview-trainers = 讲师专区
overview-trainers-hint = 分发一个链接并检查答案，或编写自己的课程，无需服务器。
overview-reading = 延伸阅读：故障案例

## Lessons

lesson-place = { $part } · 第 { $number } 课
lesson-own = 课程
lesson-step = 第 { $number } 步
lesson-predict = 预测
lesson-try = 动手试试
lesson-continue = 继续
lesson-find-out = 看看结果
lesson-do-it = 替我操作
lesson-watch = 请观察集群。
lesson-skip = 直接看结果
lesson-skip-time = 跳过等待
lesson-right = 预测正确：
lesson-predicted = 你的预测：
lesson-happened = 实际结果：
lesson-end = 本课到此结束。
lesson-to-task = 直接做任务
lesson-restart = 重学本课
lesson-next = 下一课
lesson-clock-stands = 时钟已暂停，等你继续
lesson-refused = 暂时不行
lesson-predict-first = 请先选择你的预测。
lesson-other-action = 这一步需要执行“动手试试”中的操作。在最后的任务中，你可以随意尝试。
lesson-not-now = 请先继续学习本课。在最后的任务中，你可以随意尝试。
lesson-console-hint = pd-ctl store · pd-ctl operator show · help
lesson-how-clicks = 请使用开关和按钮，或点击 store、副本。时间按真实速度流逝；如需等待，请点击“跳过”或“快进”。
lesson-how-commands = 请在控制台中输入命令。时间按真实速度流逝；如需等待，请点击“跳过”或“快进”。
lesson-holding = 目标已达成，正在检查能否持续保持…
lesson-lost = 本次尝试已无法成功。请撤销，或回到起点。
lesson-played = 以上是自动演示的解法。请回到起点，自己动手解决。
lesson-solution = 查看解法
lesson-play-solution = 从起点演示

## Drills

oncall-title = 值班演练
oncall-intro = 集群中藏着一个故障，而你只知道现象。请用 pd-ctl、SQL 和日志排查，指出原因并修复。
oncall-start = 开始演练
oncall-place = 值班 · 演练 { $seed }
oncall-how = 请通过控制台和日志排查，然后修复集群。可以先看看 `tiup cluster display`、`pd-ctl store`、`pd-ctl operator show` 和 `pd-ctl config show`。输入 `help` 可查看全部命令。
oncall-firing = 问题仍未解决
oncall-harmed = 现象已消失，但集群受到了损害
oncall-resolved = 集群已修复
oncall-cause = 原因是什么？
oncall-next-both = 下一步：找出原因并修复集群。
oncall-next-repair = 下一步：修复集群。
oncall-next-name = 下一步：在上面的列表中选择原因。
oncall-next-debrief = 下一步：查看复盘。
oncall-finish = 查看复盘
oncall-give-up = 放弃
oncall-no-query = 真实集群没有这条命令，因此演练中也不提供。
oncall-named = 你找对了原因：
oncall-not-named = 你没有找对原因，实际是：
oncall-you = 你
oncall-known = 参考解法
oncall-repaired = 已修复
oncall-downtime = 不可写时长
oncall-lost = 丢失的写入
oncall-commands = 命令数
oncall-time = 用时
oncall-yes = 是
oncall-no = 否
oncall-restart = 重新演练
oncall-next = 下一个演练

## A class

name-title = 你的姓名
name-hint = 系统会根据姓名为你选定每一课的变体，姓名也会写入你提交的答案。本站不会向任何地方发送数据。
name-shown = 当前学员：{ $name }
name-change = 更改
handin = 你的答案
handin-link = 提交：复制链接
handin-file = 保存为文件
handin-copied = 已复制。
handin-unsolved = 未完成也提交
trainer-title = 带班授课
trainer-no-exam = 本页用于检查作业，不是有监考的考试：学员可以查看解法、互相帮助，也可以在提交前修改答案。
trainer-hand-out = 1. 分发一个链接
trainer-hand-out-hint = 学员先输入姓名。在课程中，姓名决定所用的变体，各变体的 ID 不同。点击“提交”即可得到链接或文件，再发给你。
trainer-what = 分发内容
trainer-whole-course = 整套课程
trainer-link = 发给学员的链接
trainer-own-hint = 如需分发或检查自己编写的课程，请先在这里打开它。
trainer-own-link = 粘贴课程链接后按回车
trainer-answers = 2. 检查答案
trainer-paste = 直接粘贴聊天记录，可以带姓名和时间
trainer-check = 检查答案
trainer-files = 添加文件…
trainer-no-answers = 文本中没有答案。
trainer-table = 检查结果
trainer-replay = 回放
trainer-csv = 保存为 CSV

## Writing a lesson

editor-title = 编写课程
editor-from-run = 用本次运行生成课程
editor-from-run-hint = 你的操作会变成课程的步骤和解法。编辑器将在新标签页中打开。
editor-hint = 可以直接编辑下面的文本；也可以先在沙盒或实验室中操作一遍，再选择“分享 > 用本次运行生成课程”。
editor-ends-form = 在这里可以添加预测题、常见错误和更多提示。一旦编辑文本，就不能再使用表单。
editor-form = 表单
editor-text = 场景文本
editor-open = 打开文件…
editor-restore = 恢复上一份草稿
editor-lesson-title = 课程标题
editor-task-from = 学员从这一步开始接手
editor-step = 第 { $number } 步
editor-step-title = 标题
editor-step-text = 给学员看的说明
editor-task = 任务
editor-solution = 解法
editor-goals = 目标（取自运行结束时的状态）
editor-no-change = 解法没有带来任何可作为目标的变化。请让学员从其他步骤接手，或等运行得到结果后再生成课程。
editor-kept-goals = 开始时就已成立的条件
editor-typed = 学员在控制台中输入命令，而不是点击操作
editor-varies = 为每位学员使用不同的 store ID
editor-at-line = 第 { $line } 行：{ $why }
editor-check = 检查课程
editor-checking = 正在检查…
editor-checked = 检查通过：任务起初未完成，解法有效，列出的错误做法均不能通过。
editor-save = 保存文本
editor-save-html = 保存为单个 HTML 文件
editor-embed = 嵌入…
editor-hand-out = 分发给学员
editor-link = 课程链接
