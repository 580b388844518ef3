#!/usr/bin/env bash
# Stands for the tool whose name it is called by. It writes the call to descriptor 3, and reads the
# exit status and the answer from descriptor 4. Each field ends with a NUL.
set -eu
tool=${0##*/} input=
[[ $tool != jq ]] || input=$(cat)
printf '%s\0' '' "$#" "$tool" "$input" "$@" >&3
IFS= read -r -d '' -u 4 status
IFS= read -r -d '' -u 4 answer
if ((status != 0)); then
    printf '%s\n' "$answer" >&2
elif [[ -n $answer ]]; then
    printf '%s\n' "$answer"
fi
exit "$status"
