# The pages of the course: overview, lessons, drills, a class and the editor.

## Overview

header-course = Course
course-page-title = A TiKV course for new operators · RegionScope
course-intro = The half-day course to take before you go on call. In each lesson you predict what a simulated cluster will do, try it, and then solve a task alone.
overview-title = From the first write to unsafe recovery
overview-start = Start the first lesson
overview-continue = Continue: { $title }
overview-solved = { $solved } of { $all } solved
overview-minutes = { $count } min
overview-begun = Started
overview-played = Solution watched
overview-done = Solved
overview-all = All lessons
overview-unknown = The course has no lesson, drill or page “{ $name }”.
overview-progress = Your progress
overview-progress-hint = It is stored only in this browser. To continue elsewhere, save it and load it there.
overview-save = Save to a file
overview-load = Load a file…
overview-loaded = The file's progress was added to yours.
overview-not-stored = The browser did not store your progress. It is lost when you leave this page.
overview-trainers = For trainers
overview-trainers-hint = Hand out one link and check the answers, or write your own lesson. You need no server.
overview-reading = Further reading: incidents

## Lessons

lesson-place = { $part } · lesson { $number }
lesson-own = Lesson
lesson-step = Step { $number }
lesson-predict = Predict
lesson-try = Try it
lesson-continue = Continue
lesson-find-out = Find out
lesson-do-it = Do it for me
lesson-watch = Watch the cluster.
lesson-skip = Skip to the result
lesson-skip-time = Skip ahead
lesson-right = You were right:
lesson-predicted = You predicted:
lesson-happened = What happened:
lesson-end = That is the end of this lesson.
lesson-to-task = Skip to the task
lesson-restart = Restart the lesson
lesson-next = Next lesson
lesson-clock-stands = The clock waits for you
lesson-refused = Not yet
lesson-predict-first = First choose your prediction.
lesson-other-action = This step needs the action under “Try it”. In the task at the end, you can try anything.
lesson-not-now = Continue with the lesson first. In the task at the end, you can try anything.
lesson-console-hint = pd-ctl store · pd-ctl operator show · help
lesson-how-clicks = Use the switches and buttons, or select a store or a replica. Time passes at real speed; to wait, select Skip.
lesson-how-commands = Enter commands in the console. Time passes at real speed; to wait, select Skip.
lesson-holding = The goals are met. Checking that they keep holding…
lesson-lost = This attempt can no longer succeed. Undo it, or go back to the start.
lesson-played = The solution was played for you. Go back to the start to solve it yourself.
lesson-solution = Show the solution
lesson-play-solution = Play it from the start

## Drills

oncall-title = On-call drills
oncall-intro = A cluster has a hidden fault, and you get only the symptom. Investigate with pd-ctl, SQL and logs, name the cause, and repair it.
oncall-start = Start a drill
oncall-place = On call · drill { $seed }
oncall-how = Investigate in the console and the logs, then repair the cluster. Good first looks are `tiup cluster display`, `pd-ctl store`, `pd-ctl operator show` and `pd-ctl config show`. `help` lists all commands.
oncall-firing = The problem persists
oncall-harmed = The symptom is gone, but the cluster was harmed
oncall-resolved = The cluster is repaired
oncall-cause = What is the cause?
oncall-next-both = Next: find the cause, and repair the cluster.
oncall-next-repair = Next: repair the cluster.
oncall-next-name = Next: choose the cause in the list above.
oncall-next-debrief = Next: read the debrief.
oncall-finish = Show the debrief
oncall-give-up = Give up
oncall-no-query = A real cluster has no such command, so a drill does not have it either.
oncall-named = You named the cause:
oncall-not-named = You missed the cause. It was:
oncall-you = You
oncall-known = Known solution
oncall-repaired = Repaired
oncall-downtime = Downtime
oncall-lost = Lost writes
oncall-commands = Commands
oncall-time = Time
oncall-yes = Yes
oncall-no = No
oncall-restart = Restart the drill
oncall-next = Next drill

## A class

name-title = Your name
name-hint = Your name selects your own variant of each lesson, and is part of the answers that you hand in. This site sends nothing anywhere.
name-shown = Working as { $name }
name-change = Change
handin = Your answer
handin-link = Hand in: copy the link
handin-file = Save as a file
handin-copied = Copied.
handin-unsolved = Hand in without solving it
trainer-title = Teach a class
trainer-no-exam = This page checks work. It is not a proctored exam: learners can read the solution, help each other, or edit an answer before they hand it in.
trainer-hand-out = 1. Hand out one link
trainer-hand-out-hint = Learners enter their names. In a lesson, the name selects a variant with other IDs. Handing in gives them a link or a file to send to you.
trainer-what = What to hand out
trainer-whole-course = The whole course
trainer-link = Link for the class
trainer-own-hint = To hand out or check your own lesson, open it here first.
trainer-own-link = Paste its link, then Enter
trainer-answers = 2. Check the answers
trainer-paste = Paste the chat as it is, with names and times
trainer-check = Check the answers
trainer-files = Add files…
trainer-no-answers = The text contains no answers.
trainer-table = Results
trainer-replay = Replay
trainer-csv = Save as CSV

## Writing a lesson

editor-title = Write a lesson
editor-from-run = Make a lesson from this run
editor-from-run-hint = Your actions become the steps and the solution. The editor opens in a new tab.
editor-hint = Edit this text, or act out your lesson in the playground or the lab and select Share > Make a lesson from this run.
editor-ends-form = Here you can add predictions, mistakes and more hints. Once you edit the text, the form is no longer available.
editor-form = Form
editor-text = Scenario text
editor-open = Open a file…
editor-restore = Restore the earlier draft
editor-lesson-title = Title of the lesson
editor-task-from = The learner takes over at
editor-step = Step { $number }
editor-step-title = Title
editor-step-text = What the learner reads
editor-task = Task
editor-solution = Solution
editor-goals = Goals, from the end of your run
editor-no-change = The solution changes nothing that can be a goal. Let the learner take over at another step, or make the lesson from a run that has reached its result.
editor-kept-goals = Conditions that already hold at the start
editor-typed = Learners type commands in a console, instead of clicking
editor-varies = Give each learner other store IDs
editor-at-line = Line { $line }: { $why }
editor-check = Check the lesson
editor-checking = Checking…
editor-checked = The lesson starts unsolved, its solution passes, and any listed mistakes fail.
editor-save = Save the text
editor-save-html = Save as one HTML file
editor-embed = Embed…
editor-hand-out = Hand out to a class
editor-link = Link to the lesson
