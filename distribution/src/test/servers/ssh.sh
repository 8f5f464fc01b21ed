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
    configure_ssh
    for host in gate "${HOSTS[@]}"; do mkdir -p "homes/$host"; done
    start_sshd gate
    for host in "${HOSTS[@]}"; do start_sshd "$host" "${options[@]}"; done
    for host in gate "${HOSTS[@]}"; do await grep 'Server listening' "$host.log"; done
}

serve "$@"
