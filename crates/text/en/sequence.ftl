# The view Messages. A label is what the sender says, in a few words.

## Between peers
message-pre-vote-request = Would you vote for me in election term { $term }?
message-pre-vote-granted = I would
message-pre-vote-refused = I would not
message-vote-request = Vote for me in election term { $term }
message-vote-granted = You have my vote
message-vote-refused = Vote refused
message-first-entry = First entry of term { $term }
message-write = Append write { $index }
message-entries = Entries { $first } to { $last }
message-commit = Entries up to { $index } are committed
message-change-entry = Member change: { $changes }
message-split-entry = Entry: split off Region { $regions }
message-prepare-merge = Entry: prepare to merge into { $region }
message-commit-merge = Entry: merge in Region { $region }
message-rollback-merge = Entry: cancel the merge
message-compact-log = Entry: compact the log
message-appended = I have the log up to entry { $index }
message-append-refused = I am missing earlier entries
message-newer-term = I am in term { $term }
message-heartbeat = Heartbeat
message-heartbeat-answer = Heartbeat reply
message-snapshot = Snapshot up to entry { $index }
message-timeout-now = Take over: start an election
message-hibernate-request = May we hibernate?
message-hibernate-answer = We may hibernate
message-want-rollback = Cancel the merge
message-check-stale = Am I still a member?
message-merged-into = Merged into Region { $region }
message-tombstone = You are no longer a member
message-other = Raft message

## Changes of members
message-change-voter = store { $stores } as voter
message-change-learner = store { $stores } as learner
message-change-remove = remove store { $stores }
message-change-leave-joint = leave the joint state

## Between a leader and PD
message-leads = I am leader in election term { $term }
message-voters = Voters on stores { $voters }
message-voters-and-learners = Voters: stores { $voters }. Non-voting: { $learners }
message-joint = Changing the voters to stores { $voters }
message-new-range = New range, version { $version }
message-down-peers = Replicas down on store { $stores }
message-region-heartbeat = Region heartbeat, version { $version }
message-add-learner = Add a learner on store { $store }
message-change-order = Change members: { $changes }
message-transfer-order = Hand over to store { $store }
message-split-order = Split the Region
message-merge-order = Merge into Region { $region }
message-ask-split = May I have IDs for a split?
message-split-ids = New Region: { $regions }
message-split-refused = No, you cannot split now

## Unsafe recovery
message-report = Report: my last log entry is { $index }
message-forced-report = Report: now leader, last log entry { $index }
message-no-replica = Report: I have no replica
message-plan-report = Plan: only send a report
message-plan-force = Plan: become leader without a majority
message-plan-exit = Plan: end forced leadership, report
message-plan-destroy = Plan: destroy your replica
message-plan-demote = Plan: demote stores { $stores }
message-plan-demote-none = Plan: demote failed members (empty list)
message-plan-create = Plan: create an empty Region

## Lookups of addresses
message-lookup = { $count ->
    [one] Address of store { $stores }?
   *[other] Addresses of stores { $stores }?
}
message-address = { $count ->
    [one] The address of store { $stores }
   *[other] The addresses of stores { $stores }
}
message-not-found = { $count ->
    [one] Store { $stores } not found
   *[other] Stores { $stores } not found
}
message-is-tombstone = { $count ->
    [one] Store { $stores } is a Tombstone
   *[other] Stores { $stores } are Tombstones
}
message-ask-stores = Which stores are there?
message-all-stores = The list of all stores
message-ask-member = Is the member on store { $store } gone?

## Arrows with several messages
message-topic-heartbeats = heartbeats
message-topic-entries = log entries
message-topic-votes = votes
message-topic-snapshots = snapshots
message-topic-lookups = address lookups
message-topic-recovery = recovery messages
message-topic-others = other messages
message-count = { $label }, sent { $count } times
message-repeated = sent again and again
message-repeated-with-fate = tried again and again; { $fate }
message-count-ongoing = { $label }, { $count } times so far

## Why a message had no effect
message-drop-link-cut = lost: link is cut
message-drop-fault = dropped by a fault
message-drop-stopped = store stopped
message-drop-sender-stopped = sender stopped
message-drop-no-connection = no connection
message-drop-no-address = no address
message-drop-blacklisted = receiver is blacklisted
message-drop-queue-full = queue full
message-drop-paused = paused by DR Auto-Sync
message-drop-canceled = the leader cancels it
message-drop-destroyed = replica destroyed
message-drop-no-peer = no replica there
message-drop-sender-removed = sender is not a member
message-drop-overlap = another Region has the keys
message-drop-outdated = order outdated
message-drop-busy = store busy with older plan
message-drop-pd-unavailable = PD unavailable
message-drop-unknown-store = PD refuses this store
message-drop-stale = PD rejects it as stale
message-underway = on its way

## The picture
sequence-subject = Messages about Region { $region }
sequence-subject-short = Region { $region }
sequence-subject-answer = PD's answer to the command
sequence-subject-answer-short = PD's answer
sequence-recording = Recording the messages…
sequence-none = No messages since { $time }
sequence-earlier = { $count ->
    [one] { $count } earlier message
   *[other] { $count } earlier messages
}
sequence-later = { $count ->
    [one] { $count } later message
   *[other] { $count } later messages
}
sequence-forgotten = For earlier messages, move the timeline back
sequence-routine = { $count ->
    [one] { $count } routine message
   *[other] { $count } routine messages
}
sequence-routine-with-topics = { $messages }: { $topics }
sequence-fold = Hide the routine messages
sequence-spoken = { $time }, { $from } to { $to }: { $label }
sequence-spoken-differs = { $message }, differs between the releases
sequence-with-fate = { $label } ({ $fate })
sequence-of-decision = Show the messages around this decision
sequence-link = Messages
sequence-earlier-rows = Earlier
sequence-later-rows = Later

## The picture of a decision
sequence-command = The administrator's command
sequence-answer-to = Result of “{ $command }”
sequence-accepted = Accepted
sequence-refused = Refused
sequence-refused-recovering = Refused: a recovery is still running
sequence-refused-tombstone = Refused: the store is a Tombstone
sequence-refused-few-stores = Refused: too few stores would remain
sequence-not-sent = { $sender } does not send
sequence-not-sent-again = { $sender } stops sending
sequence-quoted = “{ $label }”
sequence-undecided = { $actor } never faces this choice
sequence-read-all = Read all messages in the lab
sequence-spoken-note = { $time }, { $words }

## A selected message
sequence-selected = Selected message
sequence-arrived = sent at { $time }, arrived { $ms } ms later
sequence-discarded = sent at { $time }, dropped on arrival: { $reason }
sequence-lost = sent at { $time }, never arrived: { $reason }
sequence-not-arrived = sent at { $time }, still on its way
sequence-trigger = triggered by { $name } from { $sender }
sequence-proposed = Our proposal, not in any release
sequence-position = { $number } of { $count }
sequence-previous = Previous message of this arrow
sequence-next = Next message of this arrow
