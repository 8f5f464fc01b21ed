#!/usr/bin/env bash
# Usage: ssh.sh FOLDER HOSTS
#
# Runs so many hosts behind a jump host, each with its own sshd and its own home in FOLDER/homes. The user's machine
# reaches only port 22 of the jump host, with FOLDER/ssh_config. The hosts forward no ports. machines.sh has the rest.
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

# Linux may give each session an equal share of the processors, whatever the priority of its processes.
# shellcheck disable=SC2016 # the variable is that of the login
readonly LAST_IN_LINE='{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 sh -c "$SSH_ORIGINAL_COMMAND"'

start_servers() {
    local host options=(-o AllowTcpForwarding=no)
    # Real hosts have their own processors. Here the JVMs of many would delay the logins of the others until they fail.
    ((${#HOSTS[@]} <= 10)) || options+=(-o "ForceCommand=$LAST_IN_LINE")
    allow 'iifname user oifname gate tcp dport 22'
    mkdir /run/sshd
    ssh-keygen -q -t ed25519 -N '' -f host_key
    ssh-keygen -q -t ed25519 -N '' -f user_key
    echo "* $(<host_key.pub)" >known_hosts
    write_configurations
    start_sshd gate
    for host in "${HOSTS[@]}"; do start_sshd "$host" "${options[@]}"; done
    for host in gate "${HOSTS[@]}"; do await grep 'Server listening' "$host.log"; done
}

start_sshd() {
    mkdir -p "homes/$1"
    start "$1" /usr/sbin/sshd -D -e -f "$PWD/sshd_config" "${@:2}"
}

# MaxStartups keeps its default, with which a server drops some logins if more than ten begin together.
write_configurations() {
    cat >sshd_config <<END
HostKey $PWD/host_key
AuthorizedKeysFile $PWD/user_key.pub
AuthenticationMethods publickey
PidFile none
StrictModes no
SetEnv "JAVA_HOME=$JAVA_HOME" "HOME=$PWD/home"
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

serve "$@"
