#!/usr/bin/env bash
# Usage: ssh.sh FOLDER HOSTS
#
# Runs so many hosts behind a jump host, each with its own sshd and its own home in FOLDER/homes. The user's machine
# reaches only port 22 of the jump host, with FOLDER/ssh_config. The hosts forward no ports. machines.sh has the rest.
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

start_servers() {
    local host
    allow 'iifname user oifname gate tcp dport 22'
    mkdir /run/sshd
    ssh-keygen -q -t ed25519 -N '' -f host_key
    ssh-keygen -q -t ed25519 -N '' -f user_key
    echo "* $(<host_key.pub)" >known_hosts
    write_configurations
    start_sshd gate
    for host in "${HOSTS[@]}"; do start_sshd "$host" -o AllowTcpForwarding=no; done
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
SetEnv "JAVA_HOME=$JAVA_HOME"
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
