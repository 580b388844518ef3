#!/usr/bin/env bash
# PD_CTL is pd-ctl with its address, such as: tiup ctl:v8.5.2 pd -u http://10.0.1.10:2379
# MYSQL is the SQL client with its login, such as: mysql -h 10.0.1.20 -P 4000 -u root
set -euo pipefail

# pd-ctl ends with the status 0 even if PD refuses a command.
pd-ctl() {
    local answer
    answer=$(command ${PD_CTL:?} "$@")
    printf '%s\n' "$answer"
    [[ $answer != Failed* ]]
}
sql() { ${MYSQL:?} --skip-column-names --execute "$1"; }
confirm() {
    read -r -p "$1 [yes/no] " reply
    [[ $reply == yes ]]
}
