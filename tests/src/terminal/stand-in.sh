#!/usr/bin/env bash
# Stands for the tool whose name it is called by. It writes the call to descriptor 3, and reads the
# exit status and the answer from descriptor 4. Each field ends with a NUL.
set -eu
tool=${0##*/} input=

# ask QUESTION ANSWER: as TiUP's pkg/tui/tui.go, ends with an error at any other answer.
ask() {
    local reply
    printf '%b ' "$1"
    read -r reply
    [[ $reply == "$2" ]] && return
    echo "Error: Operation aborted by user (with answer '$reply')" >&2
    exit 1
}
go_on() { ask 'Do you want to continue? [y/N]:(default=N)' y; }

case "$tool ${2:-}" in
jq*) input=$(cat) ;;
pd-ctl*)
    # pd-ctl adds its input to its arguments, unless that is a character device. The input of a
    # test's script has no end, so the real one would hang.
    if [[ ! -c /dev/stdin ]]; then
        read -r -d '' -t 1 -a words || (($? <= 128)) || exit 124
        set -- "$@" "${words[@]}"
    fi
    ;;
'tiup scale-in' | 'tiup stop') [[ $* == *--yes* ]] || go_on ;;
'tiup restart' | 'tiup reload' | 'tiup upgrade' | 'tiup scale-out') go_on ;;
esac

printf '%s\0' '' "$#" "$tool" "$input" "$@" >&3
IFS= read -r -d '' -u 4 status
IFS= read -r -d '' -u 4 answer
if ((status != 0)); then
    printf '%s\n' "$answer" >&2
elif [[ -n $answer ]]; then
    printf '%s\n' "$answer"
fi
exit "$status"
