# shellcheck shell=bash
# What ssh.sh and slurm.sh share: machines around a router, in namespaces without a way out. It needs root.
#
# A script defines start_servers, and calls `serve FOLDER HOSTS`. FOLDER must not exist yet, and is deleted at the end.
# The script prints "ready", and runs until its standard input ends. Its only child then leads to the machines:
#
#   /proc/CHILD/ns/net                 the router's network, with the table "router" of nftables
#   /proc/CHILD/root/run/netns/NAME    the network of a machine: user, gate, host-1, host-2 and so on
#   FOLDER/NAME.log, FOLDER/tmp/NAME   what its servers print, and its /tmp
#
# The gate is the jump host or the controller. The user's machine reaches only what the script allows.
set -euo pipefail
PATH="$PATH:/usr/sbin:/sbin"

SCRIPT="$(realpath "$0")"
readonly SCRIPT

serve() {
    if (($$ == 1)); then run_machines "$2"; else supervise "$@"; fi
}

# With the first process of a namespace, the kernel ends all others. Mounts and links go with the last of them.
supervise() {
    mkdir "$1"
    cd "$1"
    trap 'rm -rf "$PWD"' EXIT
    unshare --net --mount --pid --ipc --fork --kill-child --mount-proc "$SCRIPT" "$@"
}

run_machines() {
    local host
    mapfile -t HOSTS < <(seq -f 'host-%g' "$1")
    mount -t tmpfs -o mode=755 none /run
    mkdir etc home tmp
    echo '127.0.0.1 localhost' >etc/hosts
    touch etc/resolv.conf
    { echo "root:x:0:0::$PWD/home:/bin/sh"; grep -v '^root:' /etc/passwd; } >etc/passwd
    make_router
    for host in user gate "${HOSTS[@]}"; do add_machine "$host"; done
    start_servers
    echo ready
    cat >/dev/null # the input ends however its writer ends, also by SIGKILL
}

# Tests fill the chains user_link and between_hosts. A link has the name of its machine.
make_router() {
    echo 1 >/proc/sys/net/ipv4/ip_forward
    nft -f - <<END
table ip router {
    chain user_link {}
    chain between_hosts {}
    chain allowed {}
    chain user {
        jump user_link
        ct state established,related accept
        jump allowed
        drop
    }
    chain forward {
        type filter hook forward priority 0
        iifname user jump user
        oifname user jump user
        iifname "host-*" oifname "host-*" jump between_hosts
    }
}
END
}

# allow MATCH: lets such connections from or to the user's machine pass.
allow() { nft "add rule ip router allowed $1 accept"; }

add_machine() {
    local subnet
    subnet="10.97.$(wc -l <etc/hosts)"
    echo "$subnet.2 $1" >>etc/hosts
    ip -batch - <<END
netns add $1
link add name $1 type veth peer name eth0 netns $1
address add $subnet.1/24 dev $1
link set $1 up
END
    ip -netns "$1" -batch - <<END
link set lo up
address add $subnet.2/24 dev eth0
link set eth0 up
route add default via $subnet.1
END
}

# on MACHINE COMMAND...
on() { nsenter "--net=/run/netns/$1" "${SCRIPT%/*}/as-machine.sh" "$PWD" "$@"; }

# start MACHINE COMMAND...
start() { on "$@" >>"$1.log" 2>&1 & }

# start_sshd MACHINE OPTION...
start_sshd() { start "$1" /usr/sbin/sshd -D -e -f "$PWD/sshd_config" "${@:2}"; }

# configure_ssh VARIABLE=VALUE...: for all logins. MaxStartups keeps its default, with which a server drops some logins if
# more than ten begin together.
configure_ssh() {
    mkdir /run/sshd
    ssh-keygen -q -t ed25519 -N '' -f host_key
    ssh-keygen -q -t ed25519 -N '' -f user_key
    echo "* $(<host_key.pub)" >known_hosts
    cat >sshd_config <<END
HostKey $PWD/host_key
AuthorizedKeysFile $PWD/user_key.pub
AuthenticationMethods publickey
PidFile none
StrictModes no
SetEnv "JAVA_HOME=$JAVA_HOME" "HOME=$PWD/home" $*
END
    cat >ssh_config <<END
Host host-*
    ProxyJump gate
Host *
    IdentityFile $PWD/user_key
    IdentityAgent none
    UserKnownHostsFile $PWD/known_hosts
    GlobalKnownHostsFile /dev/null
END
}

await() {
    local deadline=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { echo "This did not succeed in time: $*"; tail -n 15 ./*.log; return 1; }
        sleep 0.1
    done
}
