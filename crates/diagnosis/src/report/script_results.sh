# TiUP ends with the status 0 for a node that it does not list. So these functions check the result
# of a step: on the node's host if that answers, and in TiUP's list.
# TEXTS
cluster=
topology=
is_unchecked=no

# Without -n, ssh would consume the answers to later questions.
ssh() { command ssh -n -o ConnectTimeout=10 "$@"; }

# read_topology CLUSTER
read_topology() {
    cluster=$1
    topology=$(tiup cluster display "$cluster" </dev/null 2>/dev/null) || topology=
}

# listing NODE: prints up, listed (in another state), unlisted or unknown.
listing() {
    local id row result=unknown
    [[ $topology != *'Total nodes'* ]] || result=unlisted
    while read -r id row; do
        [[ $id == "$1" ]] || continue
        if [[ $row == *' Up '* ]]; then result=up; else result=listed; fi
    done <<<"$topology"
    say "$result"
}

# unit_state ROLE NODE: prints the state of the node's service. It fails unless the host knows that
# service, because systemd calls an unknown one inactive. With systemd_mode: user, TiUP installs it
# for the deploy user.
unit_state() {
    local host=${2%:*} systemctl answer
    for systemctl in systemctl 'systemctl --user'; do
        answer=$(ssh -o BatchMode=yes -- "${host//[][]/}" \
            "$systemctl show -p ActiveState -p UnitFileState $1-${2##*:}" 2>/dev/null) || return
        [[ $answer == *UnitFileState=[a-z]* ]] || continue
        say "$answer"
        return
    done
    return 1
}

# no_effect NODE REASON
no_effect() { stop "$not_done $1"$'\n'"$2"$'\n'"$way_on"; }

# unchecked ADVICE: leaves a check to the operator, and repeats it in the script's last lines.
unchecked() {
    say "$1"
    is_unchecked=yes
    to_check+=$'\n'"- $1"
}

# verify_stop ROLE NODE reporting|silent disabled|any: the third word is its state in the files.
verify_stop() {
    local state waited=0 host=${2%:*} unit=$1-${2##*:} command by_hand
    command="sudo systemctl stop $unit"
    [[ $4 == any ]] || command="sudo systemctl disable $unit && $command"
    command="ssh ${host//[][]/} '$command'"
    by_hand="$on_host $command"$'\n'"$as_user ${command//sudo systemctl/systemctl --user}"
    if state=$(unit_state "$1" "$2"); then
        [[ $state =~ ActiveState=(inactive|failed) ]] || no_effect "$2" "$by_hand"
        [[ $4 == any || $state != *=enabled* ]] || no_effect "$2" "$by_hand"
        return
    fi

    # PD shows a stopped store as Up for 20 more seconds.
    while [[ $(listing "$2") == up ]]; do
        ((waited < 60)) || no_effect "$2" "$by_hand"
        sleep 10
        waited=$((waited + 10))
        read_topology "$cluster"
    done
    case "$3 $(listing "$2") failed=$has_failed" in
    *' listed failed=no') ;;
    'reporting unlisted '* | 'reporting unknown failed=yes') no_effect "$2" "$by_hand" ;;
    *) if [[ $4 == any ]]; then unchecked "$check_stopped $2"; else unchecked "$check_disabled $2"; fi ;;
    esac
}

# verify_start ROLE NODE PROPERTY: a service can be active although TiUP has not restarted it, so
# only a listed node passes.
verify_start() {
    local state
    case $(listing "$2") in
    unlisted) no_effect "$2" "$not_listed" ;;
    unknown) unchecked "$check_started $2" ;;
    esac
    if state=$(unit_state "$1" "$2"); then
        [[ $state == *"$3"* ]] || no_effect "$2" "$state"
    fi
}

# verify_removal NODE
verify_removal() {
    case $(listing "$1") in
    up | listed) no_effect "$1" "$still_listed" ;;
    unknown) unchecked "$check_removed $1" ;;
    esac
}
