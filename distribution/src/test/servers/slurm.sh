#!/usr/bin/env bash
# Usage: slurm.sh FOLDER HOSTS
#
# Runs Slurm with so many nodes of two processors and 4000 MB. All machines share FOLDER/home. The user's machine is the
# login node, with FOLDER/slurm.conf as SLURM_CONF, and reaches only the ports of Slurm. The controller is a second login
# node, which it reaches with FOLDER/ssh_config. machines.sh has the rest.
#
# Jobs go to the partition "all". "small" has two nodes, and a job in "urgent" preempts the others.
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

start_servers() {
    local host
    allow 'iifname user tcp dport { 6817, 6818 }'
    allow 'oifname user' # srun listens for the controller, and for the streams of its tasks
    export SLURM_CONF="$PWD/slurm.conf"
    write_configuration
    install -m 600 <(head -c 128 /dev/urandom) /run/munge.key
    start gate munged --foreground --force --key-file /run/munge.key --socket "$PWD/munge.socket" \
        --pid-file /run/munge.pid --seed-file /run/munge.seed
    await test -S munge.socket
    start gate slurmctld -D -i
    await grep 'Running as primary controller' gate.log
    for host in "${HOSTS[@]}"; do start "$host" slurmd -D; done
    allow 'iifname user oifname gate tcp dport 22'
    configure_ssh "SLURM_CONF=$SLURM_CONF"
    start_sshd gate
    await grep 'Server listening' gate.log
    await all_are_idle
}

all_are_idle() { [[ "$(on user sinfo --noheader --partition all --states idle --format %D)" == "${#HOSTS[@]}" ]]; }

# KillWait keeps its default of 30 s, in which a worker can drain. No cgroup is used, so Slurm does not end a process
# that has left its parent, and a test sees it.
write_configuration() {
    echo CgroupPlugin=cgroup/v1 >cgroup.conf # the one for v2 would ask systemd
    cat >slurm.conf <<END
ClusterName=test
SlurmctldHost=gate
AuthInfo=socket=$PWD/munge.socket
StateSaveLocation=/run/slurm-state
SlurmdSpoolDir=/run/spool-%n
SlurmctldPidFile=/run/slurmctld.pid
SlurmdPidFile=/run/slurmd-%n.pid
MailProg=/bin/true
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU_Memory,CR_LLN
DefMemPerCPU=1000
SchedulerParameters=sched_interval=1,sched_min_interval=0
PreemptType=preempt/partition_prio
PreemptMode=CANCEL
SlurmdParameters=config_overrides
ReturnToService=2
NodeName=host-[1-${#HOSTS[@]}] CPUs=2 RealMemory=4000
PartitionName=all Nodes=ALL Default=YES
PartitionName=small Nodes=host-[1-2]
PartitionName=urgent Nodes=ALL PriorityTier=2
END
}

serve "$@"
