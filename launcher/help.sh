# shellcheck shell=bash
# The help texts of ./hypha and its commands, some of which the archive's bin/hypha prints too. Those of subcommands are
# in the module cli.

# Prints a line for each command that this launcher has.
list_commands() {
    local name rest
    while read -r name rest; do
        ! is_command "$name" || printf '  %-13s %s\n' "$name" "$rest"
    done <<'END'
  quickstart    count the words of the JDK's own sources on three worker processes, and check the result
  dev           start a cluster with a web console and a small load on this machine
  sample        run a sample, or list them all if no name is given
  node          run a node until it is stopped; list, drain, cordon, label or taint the nodes of a cluster
  task          list, describe, explain or cancel the tasks that run or wait on a cluster, or show their stack or log
  fn            list the functions of a cluster's nodes
  top           show live how busy the nodes and functions of a cluster are
  console       serve a REST API and a web console for a running cluster
  ca            make a certificate authority for a cluster; issue, sign and revoke certificates, let nodes join
  cert          check a node's own certificate, fetch it with a token, renew it
  policy        say who may do what: print a first policy, check one, test calls against it
  job           run graph and stream jobs: submit, list, status, explain, logs, pause, resume, cancel, savepoint
  plan          roll changes out to tenants in stages: submit, list, status, events, pause, resume, cancel, retry, rollback
  coordination  show the consensus groups of a cluster, compare their replicas, retire a member
  lock          list the locks of a cluster, and who waits for them
  register      read, write, list and watch registers
  topic         print the events of a topic
  bench         run the benchmarks (JMH)
  soak          disturb a cluster under load in rounds, and check after each that no call is unaccounted for
  trial         run the fault scenarios of coordination, rollouts and streams at full length, on real processes
  simulate      test the membership of a thousand simulated nodes with joins, losses, crashes and a partition
  lab           like soak, with real network faults in network namespaces (Linux, root)
  install       put Hypha into the local Maven repository, for projects of your own
  docs          make the API documentation, to read in a browser
  cache         make the cache with which nodes and commands start sooner
  completion    print the completion of commands and options for bash and zsh
END
}

usage() {
    printf 'Usage: ./hypha COMMAND [ARGUMENTS]\n\n'
    list_commands
    cat <<'END'

./hypha COMMAND --help shows the options, and ./hypha --version the version. The launcher first builds what is missing
or older than its sources.

Environment:
  JAVA_HOME          a JDK 25; if it is not set or another version, the launcher looks for one
  JDK_JAVA_OPTIONS   more options for the JVM, such as -Xmx2g
END
}

usage_quickstart() {
    cat <<'END'
Usage: ./hypha quickstart [OPTIONS]

Starts worker processes on this machine, spreads the Java sources that ship with the JDK (lib/src.zip) over them by TCP,
adds up their word counts, and compares the sum with a count made by one thread. Exits with 1 if they differ.

  --nodes N       how many workers, 1 to 64 (default 3)
  --kill          kill a worker half way; its unfinished shards run again elsewhere
  --chaos         kill, restart and pause workers all the time
  --seed N        decides which workers --chaos disturbs, how and for how long (default 1)
  --input PATH    a zip, a file or a directory of text to count instead
  --pattern GLOB  which files of the input to count (default *.java; for another input: all)
  --shard-kb N    the text in one call, in KB (default 2048)
  --top N         how many words to print (default 10)
  --keep          leave the workers running until Enter is pressed, to look at them

./hypha quickstart --outcomes counts no words. Its calls end in every possible way on three workers, from success to poison.
It compares their outcomes with what the nodes report at /metrics.
END
}

usage_dev() {
    cat <<'END'
Usage: ./hypha dev [--class-path JARS] [OPTIONS]

Starts worker processes, a web console and a small load on this machine, and prints the address of the console. The load
has a task that hangs and some that fail, and the console has a button that kills a worker. Ctrl-C ends everything, and
no process or file remains.

  --class-path JARS  your own functions, separated as in a Java class path
  --nodes N          how many workers, 1 to 16 (default 3)
  --port PORT        the port of the console (default 7100, or any free one if that is taken)
  --no-load          start no tasks
END
}

usage_console() {
    cat <<'END'
Usage: ./hypha console [--class-path JARS] --peer ENDPOINT [OPTIONS]

  --class-path JARS  the functions that users can submit

END
}

usage_completion() {
    cat <<'END'
Usage: eval "$(./hypha completion)"

Makes bash or zsh complete the commands and options of hypha with the Tab key. To keep it, put that line into ~/.bashrc or
~/.zshrc, with the whole path of hypha. In a checkout, subcommands are completed once Hypha has been built.
END
}

usage_sample() {
    cat <<'END'
Usage: ./hypha sample [NAME [ARGUMENTS]]

Runs a sample from samples/src/main/java/dev/hypha/samples. Without a name it lists all samples.

./hypha sample billing is an application with three workers: files, prices, failures, upgrades. Its --help says what can be set.
END
}

usage_node() {
    cat <<'END'
Usage: ./hypha node [--class-path JARS] [OPTIONS]
       ./hypha node ls --peer ENDPOINT [OPTIONS]
       ./hypha node drain | cordon | uncordon NODE --peer ENDPOINT [OPTIONS]
       ./hypha node label | taint NODE CHANGE... --peer ENDPOINT [OPTIONS]

Runs a node until it is stopped with Ctrl-C, which drains it. It offers the functions on its class path: those of the
samples, and those of JARS (separated as in a Java class path).

  --config FILE       a YAML or properties file; docs/configuration.md lists the keys
  --name NAME         the node's name, unique in the cluster
  --cluster NAME      the cluster's name
  --listen ENDPOINT   such as tcp://127.0.0.1:7101 (port 0 takes any free one) or unix:/path
  --peer ENDPOINT     a node of the cluster; repeat for more
  --label KEY=VALUE   a label by which calls can choose the node; repeat for more
  --directory DIR     a folder from 'hypha ca issue' or 'hypha cert join', instead of the files below
  --certificate FILE  the node's certificate in PEM: encrypts and authenticates all connections, and gives name and cluster
  --key FILE          its private key
  --trust FILE        the certificates of the authorities that are trusted
  --crl FILE          their revocation lists
  --policy FILE       the rules of who may do what on the node; with certificates and no policy, everything is denied
  --resource NAME=AMOUNT  a resource that calls can hold while they run, such as gpu=2; repeat for more
  --setting NAME=VALUE  what a NodeSetup in JARS asks for; repeat for more
  --coordination KEY=VALUE  a setting of coordination, such as algorithm=raft; repeat for more
  --key-passphrase-file FILE  a file with the passphrase of the key, if it has one
  --insecure          allow plaintext beyond this machine: anyone who reaches the port can run anything

`ls` lists the nodes of a running cluster. `drain` makes a node finish or hand over its calls, and leave. `cordon`
keeps new calls away from a node, and `uncordon` ends this. `label` and `taint` change its labels and taints.
./hypha node COMMAND --help shows the options.
END
}

usage_ca() {
    cat <<'END'
Usage: ./hypha ca COMMAND [OPTIONS]

Manages a certificate authority for one cluster, in a folder (--dir, default ./hypha-ca).

  init            make the authority: --cluster NAME (default hypha), --encrypt, --parent DIR for an intermediate one
  issue NAME      make a key and a certificate for a node, or with --client for a client, in a folder NAME
  csr NAME        make a key on this machine, and a request for its certificate to take to the authority
  sign CSR NAME   issue a certificate for a request; the key stays on its machine
  revoke NAME     revoke certificates
  crl             issue a new revocation list, which is valid for a week
  show            show the authority and the certificates that it issued
  token NAME      make a token with which a new node can fetch its certificate, once
  serve           serve nodes that join by a token, and members that renew their certificates

./hypha ca COMMAND --help shows the options.

  ./hypha ca init && ./hypha ca issue worker-1 && ./hypha cert status worker-1
END
}

usage_cert() {
    cat <<'END'
Usage: ./hypha cert COMMAND [OPTIONS]

Manages a node's or a client's own certificate.

  status [FILES]  show whom it names, whether it is valid, and for how long; exit with 1 if one has ended or ends soon
  join            make a key on this machine and fetch its certificate with a token
  renew           replace key and certificate by new ones, while the old certificate is still valid

./hypha cert COMMAND --help shows the options.
END
}

usage_policy() {
    cat <<'END'
Usage: ./hypha policy COMMAND [OPTIONS]

Writes, checks and tests policies, which say who may do what on the nodes of a cluster. docs/security.md explains them.

  starter         print a first policy, with comments on what it allows: --cluster NAME (default hypha)
  check FILE      list all errors in a policy
  test            print whether a policy would allow a call, and which rule decides: --policy FILE, --as IDENTITY,
                  --function NAME; optional: --via IDENTITY, --node IDENTITY, --node-label KEY=VALUE, --permission

./hypha policy COMMAND --help shows the options.

  ./hypha policy starter > policy.yaml
  ./hypha policy test --policy policy.yaml --as spiffe://hypha/client/web --function shop.Orders.total
END
}

usage_job() {
    cat <<'END'
Usage: ./hypha job submit FILE --peer ENDPOINT [OPTIONS]
       ./hypha job submit FILE --dry-run [-o json]
       ./hypha job ls | workers --peer ENDPOINT
       ./hypha job status | explain | logs | pause | resume | cancel JOB --peer ENDPOINT
       ./hypha job savepoint JOB [NAME] [--delete] --peer ENDPOINT
       ./hypha job master --store NAME --option KEY=VALUE --peer ENDPOINT

Runs a graph or stream job on the nodes of a cluster, and shows its progress until it ends. FILE is YAML or JSON;
docs/graph.md and docs/streams.md say what is in it, and samples/jobs has examples. --dry-run checks it and prints what
the job would do, and which stored state of a stream fits. explain says why a job is slow or a window is open. A job
continues without the command that submitted it: ls, status and logs show it. JOB is its id, or its name if it is unique.

./hypha job submit --help shows the options.
END
}

usage_plan() {
    cat <<'END'
Usage: ./hypha plan COMMAND --peer ENDPOINT [-o json] [OPTIONS]

Rolls changes out to tenants in stages, and takes them back. docs/rollouts.md is the guide.

  submit FILE     check a plan in YAML or JSON, and run it; --dry-run prints stages, locks and what would change
  ls              list the plans
  status PLAN     show each tenant's stage, and what it does or waits for
  events PLAN     print its events; --follow waits for more
  pause PLAN      pause after the current stage
  resume PLAN     continue
  cancel PLAN     end after the current stage, and keep the changes
  retry PLAN      run the failed tasks again from their checkpoint, or --afresh
  rollback PLAN   restore the previous configuration, the last wave and stage first
  forget PLAN     delete a plan that has stopped

PLAN is an id, or a name that is unique. Orders take --tenant NAME, and show progress unless --detach is given.
./hypha plan COMMAND --help shows the options.
END
}

usage_coordination() {
    cat <<'END'
Usage: ./hypha coordination COMMAND --peer ENDPOINT [-o json] [OPTIONS]

Shows and manages the consensus groups of a cluster. docs/coordination.md explains them.

  status          show leaders, members, lag, sizes of logs and digests; exit with 1 if something needs attention
  check           compare the replicas now; one that differs from the majority reloads
  retire NODE     move all groups away from a member, so that it can be switched off for good

./hypha coordination COMMAND --help shows the options.
END
}

usage_lock() {
    cat <<'END'
Usage: ./hypha lock ls --peer ENDPOINT [-o json] [OPTIONS]

Lists the locks that are taken, with their tokens, their holders, and who waits for them.
END
}

usage_register() {
    cat <<'END'
Usage: ./hypha register COMMAND --peer ENDPOINT [-o json] [OPTIONS]

Reads, writes and watches the registers of a cluster. Values are JSON.

  get SPACE/KEY         print a value
  put SPACE/KEY VALUE   write one; with --if-revision N only if it has not changed
  delete SPACE/KEY      delete one
  ls SPACE[/PREFIX]     list keys, revisions and values
  watch SPACE[/PREFIX]  print the values, and then each change

./hypha register COMMAND --help shows the options.
END
}

usage_topic() {
    cat <<'END'
Usage: ./hypha topic tail TOPIC --peer ENDPOINT [--count N] [-o json] [OPTIONS]

Prints each new event of a topic, until Ctrl-C. It takes no event away from the subscribers.
END
}

usage_trial() {
    cat <<'END'
Usage: ./hypha trial [--seed N] [SCENARIO]

Runs fault scenarios at full length and with default settings, prints each measurement beside its limit, and exits with 1
if one fails. The build runs short forms of them. All together take about an hour, on a machine that does nothing else.

  --seed N        decides the random faults and operations (default 1)

  linearizable    five minutes of reads and writes under SIGSTOP and SIGKILL, by ReadIndex and by lease
  pausedHolder    100 holders are paused beyond their TTL (25 minutes)
  killedHolder, heldLock, noQuorum, increments, stoppedSubscriber
                  further faults of processes
  pods            what Kubernetes does to the pods of deploy/kubernetes (needs kubectl, dnsmasq and openssl)
  memoryLimit     floods a container of 512 MiB with large calls (needs Docker)
  coldStart, wipedVoter, fullDisk, logStaysBounded, sleepingFollower, followerWithout, watchBehind, diverged
                  faults of disks and replicas
  manyGroups, membersComeAndGo, keysAndAuthority, revokedNode
                  groups, members and certificates
  driverKilled, driverPaused, planPaused, planCancelled, planFailed, plansOfThreeNodes, consumerKilled, nodesAreReplaced
                  rollouts
  streamKilled, blockedSink, distinctKeys, largeWindow, files
                  streams
  kafkaKilledPublisher, kafkaAbandonedJob, kafkaBrokerAway, kafkaSilentPartitions, postgresDroppedCommit
                  streams with Kafka and PostgreSQL
  upgrade         Raft and a stream on nodes of each release, which are drained or killed and replaced by today's
  spring          a Spring Boot project outside the checkout: SIGTERM, tests, and the order of processors
END
}

usage_task() {
    cat <<'END'
Usage: ./hypha task COMMAND --peer ENDPOINT [OPTIONS]

Shows and cancels the tasks that run or wait on the nodes of a cluster. docs/operations.md has examples.

  ls              list them, the oldest first: --function TEXT, --name TEXT, --state STATE, --node NODE, --limit COUNT
  describe TASK   show the details of a task: deadline, priority, parent, children, checkpoints, on whose behalf it runs
  explain TASK    show why a task is where it is: what it waits for, and which nodes its placement admits
  stack TASK      show the current stack of its thread
  logs TASK       show its last log lines, also after it has ended
  cancel TASK     ask a task to stop, even if someone else has spawned it

All commands print a table, or JSON with -o json. ./hypha task COMMAND --help shows the options.
END
}

usage_fn() {
    cat <<'END'
Usage: ./hypha fn ls --peer ENDPOINT [OPTIONS]

Lists the functions of a cluster's nodes: which nodes have each, and how many of its calls run and wait. -o json prints JSON.
END
}

usage_top() {
    cat <<'END'
Usage: ./hypha top --peer ENDPOINT [--every DURATION] [--once] [-o json] [OPTIONS]

Shows how busy the nodes and functions of a cluster are, and refreshes until Ctrl-C. With --once it prints them once.
END
}

usage_bench() {
    cat <<'END'
Usage: ./hypha bench [NAME] [JMH ARGUMENTS]
       ./hypha bench fan-out | observation | coordination | rollout | stream
       ./hypha bench graph-checkpoints [DIRECTORY [SCALE...]]
       ./hypha bench graph-processes DIRECTORY GRAPH...

Runs the benchmarks in bench/ with JMH: without a name all of them, which takes some minutes. Each compares Hypha with a
peer or a limit in the same run, because only such ratios hold beyond this machine.

  codec       convert values to bytes and back, against the serialization of the JDK
  frame       write and parse frames, against plain stores and loads
  handle      read the handle of an ended call, against a completed future
  placement   choose nodes for a call, against code written by hand; parse a selector
  local       spawn and join within one JVM, against the virtual-thread executor
  listener    the cost of listeners for a call within one JVM, against none
  log-context the cost of the logging context (MDC) for a call within one JVM, against a library without an MDC
  observation throughput with metrics and traces, against none, in turn; no JMH, takes no arguments
  fan-out     a million calls at once, against the virtual-thread executor; no JMH, takes no arguments
  coordination
              registers, locks and events, against bare Ratis, etcd (if installed) and one-way calls; no JMH
  rollout     steps against Spring Batch on PostgreSQL; admission, restart and health checks at scale; no JMH
  stream      the cost of exactly once, of a frequent key and of RocksDB, on a billion events; no JMH
  graph-checkpoints
              a graph job with checkpoints on a disk, against the same without, in turn; no JMH
  graph-processes
              PageRank in two JVMs, connected by a Unix socket in DIRECTORY; a GRAPH is
              rmat-SCALE, or the common part of the names of a .v and a .e file of LDBC Graphalytics; no JMH

Instead of a name you can give a pattern, such as 'Codec.*read'. Useful arguments of JMH:

  -prof gc              show the bytes that are allocated for each operation
  -f N -wi N -i N       the numbers of JVMs, warm-up iterations and measured iterations (default 1, 3, 5)
  -w TIME -r TIME       the time of each warm-up and each measured iteration (default 1s)
  -rf json -rff FILE    write the results to a file
  -l                    list the benchmarks

  --print-classpath   print the class path of the benchmarks and exit
END
}

usage_soak() {
    cat <<'END'
Usage: ./hypha soak [OPTIONS]

Puts a cluster under constant load and disturbs it in each round: kill, pause, drain, restart, partition, a
one-way cut, a reset. After each round it checks: accepted = succeeded + failed + lost; no idempotent call
failed; no attempt started twice; no call ran that was reported as not run. Exits with 1 at the first error, and
prints the calls concerned and how to run that round again.

  --rounds N        the number of rounds (default 100)
  --first-round N   the first round (default 1)
  --seed N          decides what happens in which round (default: random, and printed)
  --nodes N         the number of workers, at least 2 (default 5)
  --in-process      run all nodes in one JVM instead of processes, which is faster
END
}

usage_simulate() {
    cat <<'END'
Usage: ./hypha simulate [OPTIONS]

Simulates the membership of a large cluster in virtual time, on one core. All nodes join at once, rest, crash one after
the other, are partitioned and reunited, and lose a tenth of all packets for an hour. Exits with 1 at the first error:
a live node is declared dead, some nodes do not know of a crash after 10 s, or views differ.
A thousand nodes take about half an hour for the hour of loss, and half a minute for the rest.

  --nodes N         the number of nodes (default 1000)
  --seed N          replays a run (default 1)
  --seeds N         the number of seeds to run, from --seed on (default 1)
  --loss-minutes N  how long a tenth of all packets is lost (default 60)
  --crashes N       the number of crashes (default 5)
END
}

usage_install() {
    cat <<'END'
Usage: ./hypha install [MODULE...]

Puts Hypha into Maven's local repository (~/.m2/repository), where builds of your own find it: the runtimes, the annotation
processor, the clusters for tests, and the BOM. A MODULE is more that you want, such as text, graph or checkpoint-jdbc;
bom/pom.xml lists them. samples/src/starter is a project to begin with, and docs/setup.md explains it.
END
}

usage_docs() {
    cat <<'END'
Usage: ./hypha docs

Makes the API documentation of all that programs use, in target/reports/apidocs, and prints where it begins.
END
}

usage_lab() { "$(root_of_this_script)/testkit-cluster/lab/lab.sh" --help; }
