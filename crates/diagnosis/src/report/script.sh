#!/usr/bin/env bash
# PD_CTL is pd-ctl with its address, such as: tiup ctl:v8.5.2 pd -u http://10.0.1.10:2379
# MYSQL is the SQL client with its login, such as: mysql -h 10.0.1.20 -P 4000 -u root
# SCALE_OUT_LOGIN, if it is set, has the login flags of scale-out, such as: -u root -i ~/.ssh/key
# WAIT_MINUTES, if it is set, is the deadline of every wait.
# shellcheck disable=SC1112,SC2016 # What stands in quotes is text.
# shellcheck disable=SC2034,SC2317,SC2329 # No cure uses every variable and function.
set -euo pipefail

# TEXTS
if_late=
to_check=
number=1
login=()
# The checks that the next command relies on: the definition of each `query`, and its pattern.
gate_queries=()
gate_patterns=()

# need COMMAND: ends the script unless the program in the first word is installed.
need() {
    local program
    read -r program _ <<<"$1"
    type -P "$program" >/dev/null && return
    printf '%s %s\n' "$missing" "$program" >&2
    exit 64
}

# pd-ctl adds its input to its arguments unless that is a terminal or /dev/null.
client() {
    local -a words
    read -ra words <<<"$1"
    command "${words[@]}" "${@:2}" </dev/null
}
pd-ctl() { client "$PD_CTL" "$@"; }
sql() { client "$MYSQL" --skip-column-names --execute "$1"; }
curl() { command curl --fail --silent --show-error "$@"; }

step() {
    number=$1
    has_failed=no
    printf '\n%s. %s\n' "$1" "$2"
}
finish() {
    if [[ -z $to_check ]]; then
        printf '\n%s\n' "$all_done"
    else
        printf '\n%s\n%s\n' "$left_to_check$to_check" "$not_confirmed"
        exit 2
    fi
}
stop() {
    printf '\n%s\n%s\n' "$1" "${stopped/\%/$number}" >&2
    exit 1
}
ask() {
    local reply
    printf '%s [yes/no] ' "$1"
    read -r reply || reply=no
    [[ $reply == yes ]]
}
confirm() { ask "$1" || stop "$declined"; }
say() { printf '%s\n' "$@"; }

# offer QUESTION: answers from a pipe or a file were meant for other questions, so this asks only in
# a terminal.
offer() { [[ -t 0 ]] && ask "$1"; }

# prepare_retry REASON: stops unless the operator wants another attempt. The answer may take an
# hour, so the gates follow it.
prepare_retry() {
    offer "$again" || stop "$1"
    repeat_gates
}

attempt() {
    printf '$ %s\n' "$*"
    "$@"
}
run() { until attempt "$@"; do prepare_retry "$failed"; done; }

# expect PATTERN COMMAND…: pd-ctl ends with the status 0 when PD refuses, and tikv-ctl with 255 when
# a Region is absent. Only their answers tell.
expect() {
    local answer
    while true; do
        printf '$ %s\n' "${*:2}"
        answer=$("${@:2}" 2>&1) || :
        printf '%s\n' "$answer"
        [[ ! $answer =~ $1 ]] || return 0
        prepare_retry "$unexpected"
    done
}

# set_login FLAGS: splits them into words. No shell has expanded a ~ in them, and TiUP does not.
set_login() {
    local index
    read -ra login <<<"$1"
    for ((index = 0; index < ${#login[@]}; index++)); do
        [[ ${login[index]} != '~'/* ]] || login[index]=$HOME${login[index]:1}
    done
}
show_login() { say "$login_help" "    SCALE_OUT_LOGIN='${login[*]:-}'"; }

# Fails if the operator has finished the scale-out by hand. TiUP saves the new nodes before it
# starts them, and would refuse to add them twice.
prepare_scale_out_retry() {
    local reply
    if ! offer "$again"; then
        offer "$added_by_hand" || stop "$failed"
        return 1
    fi
    printf '%s [%s]\n%s ' "$current_login" "${login[*]:-}" "$other_login"
    read -r reply || stop "$failed"
    [[ -z $reply ]] || set_login "$reply"
    repeat_gates
}

# check PATTERN: goes on only once `query` succeeds and its answer has PATTERN.
check() {
    gate_queries+=("$(declare -f query)")
    gate_patterns+=("$1")
    passes "$1" && return
    offer_checks_again
    repeat_gates
}
offer_checks_again() { offer "$check_again" || stop "$unexpected"$'\n'"$way_on"; }

# passes PATTERN: returns 0 if the answer to `query` has PATTERN, ends the script if PD says no, and
# returns 1 otherwise. A check of nodes prints those that have returned or fallen silent, as JSON.
passes() {
    local answer status=0
    answer=$(query) || status=$?
    printf '%s\n' "$answer"
    if ((status == 0)) && [[ $answer =~ $1 ]]; then return; fi
    [[ $answer != '{"silent_store"'* ]] || stop "$silent"$'\n'"$answer"$'\n'"$way_on"
    [[ $answer != '{"'* ]] || stop "$returned"$'\n'"$answer"$'\n'"$way_on"
    [[ $answer != false ]] || stop "$unexpected"$'\n'"$way_on"
    # jq does not repeat the error of PD that it could not parse.
    ((status == 0)) || pd-ctl health || :
    return 1
}

# After each question, the checks begin again with the first.
repeat_gates() {
    local index=0
    while ((index < ${#gate_queries[@]})); do
        eval "${gate_queries[index]}"
        if passes "${gate_patterns[index]}"; then
            index=$((index + 1))
        else
            offer_checks_again
            index=0
        fi
    done
}
forget_gates() { gate_queries=() gate_patterns=(); }

# await MINUTES SECONDS PATTERN [FAILURE]: repeats `query` every SECONDS until its answer has
# PATTERN. It stops after MINUTES with the advice `if_late`, or at an answer with FAILURE.
await() {
    local answer waited=0 deadline=$((60 * ${WAIT_MINUTES:-$1}))
    until answer=$(query) || :; [[ $answer =~ $3 ]]; do
        [[ -z ${4:-} || ! $answer =~ $4 ]] || stop "$answer"$'\n'"$not_recovered"
        ((waited < deadline)) || stop "$answer"$'\n'"$too_late"$'\n'"$if_late"
        printf '%s: %s/%s s\n' "$waiting" "$waited" "$deadline"
        sleep "$2"
        waited=$((waited + $2))
    done
}
