# shellcheck shell=bash
# The help texts of ./hypha and of the commands that Main does not have, some of which the archive's bin/hypha prints
# too. Those of Main are in commands.sh.

# Prints the commands that this launcher has, in the groups of the manual. Any that no group names is a library's.
list_commands() {
    local start='quickstart run runs dev sample install docs completion' calls='task fn top value'
    local operate='node console alerts ca cert policy cache' internals='bench soak trial simulate lab'
    local libraries='' name
    for name in $COMMANDS; do
        [[ " $start $calls $operate $internals " == *" $name "* ]] || libraries+=" $name"
    done
    list_group Start "$start"
    list_group Calls "$calls"
    list_group Libraries "$libraries"
    list_group Operate "$operate"
    list_group Internals "$internals"
    printf 'Example, a worker for your functions:\n    hypha node --listen tcp://127.0.0.1:7101 --class-path shop.jar\n'
}

list_group() {
    local name rest lines
    lines="$(describe_commands | while read -r name rest; do
        [[ " $2 " != *" $name "* ]] || ! is_command "$name" || printf '  %-13s %s\n' "$name" "$rest"
    done)"
    [[ -z "$lines" ]] || printf '%s:\n%s\n\n' "$1" "$lines"
}

describe_commands() {
    cat <<'END'
quickstart Counts the words of the JDK's own sources on worker processes, and checks the result.
dev Starts a cluster with a web console and a small load on this machine.
sample Runs a sample, or lists them all if no name is given.
END
    describe_main_commands
    cat <<'END'
bench Runs the benchmarks.
soak Disturbs a cluster under load in rounds, and checks after each that no call is unaccounted for.
trial Runs the fault scenarios of coordination, rollouts and streams at full length, on real processes.
simulate Tests the membership of a thousand simulated nodes, or the guarantees of calls, with faults drawn from a seed.
lab Like soak, with real network faults in network namespaces (Linux, root).
install Puts Hypha into the local Maven repository, for projects of your own.
docs Makes the API documentation, to read in a browser.
cache Makes the cache with which nodes and commands start sooner.
completion Prints the completion of commands and options for bash and zsh.
END
}

# Prints the help of a command.
command_help() {
    "usage_$1"
    class_path_help "$1"
}

# Prints the option that the launchers take themselves, if it matters for a page of help such as job.submit.
class_path_help() {
    case "$1" in
        console | *.submit)
            printf '%s\n' '' 'More jars, with your functions and programs:' \
                "      --class-path JARS   Separated as in a Java class path." \
                "      --class-path-first JARS" \
                "                          Jars that replace Hypha's own libraries." ;;
    esac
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

Starts worker processes on this machine, spreads the Java sources that ship with the JDK (lib/src.zip) over them,
adds up their word counts, and compares the sum with a count made by one thread. Exits with 1 if they differ.
With a JDK that has no sources, it counts the manual.

  --nodes N       how many workers, 1 to 64 (default: one for each processor, from 2 to 4)
  --kill          kill a worker half way; its unfinished shards run again elsewhere
  --chaos         kill, restart and pause workers all the time
  --grow          spawn one batch for one worker, add two workers on the way, and print the share of each; it repeats the
                  beginning of the text to last long enough, and takes only --input and --pattern
  --seed N        decides which workers --chaos disturbs, how and for how long (default 1)
  --input PATH    a zip, a file or a directory of text to count instead
  --pattern GLOB  which files of the input to count (default *.java; for another input: all)
  --shard-kb N    the text in one call, in KB (default 8192, or less for a small input)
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
  --alerts FILE      the receivers and thresholds of alerts (docs/alerts.md)
  --unit [NAME=]FILES
                     jars, folders of classes or a WebAssembly module to deploy, and again whenever they change
  --nodes N          how many workers, 1 to 16 (default 3)
  --port PORT        the port of the console (default 7100, or any free one if that is taken)
  --no-load          start no tasks
  --shared           let every user of this machine connect, and run code as you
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

usage_trial() {
    cat <<'END'
Usage: ./hypha trial [--short] [--seed N] [--resume] [SCENARIO | MODULE/]...

Runs fault scenarios at full length and with default settings, prints each measurement beside its limit, and exits with 1
if one fails. It also runs the tests that are too long for the build. All together take up to four hours, on two cores that
do nothing else.

  --short         runs the short forms, and judges no times
  --seed N        decides the random faults and operations (default 1)
  --resume        continues the last trial with what has not passed, and lists the outcomes of all its runs

A folder such as cli/ or libraries/stream runs all of that module. A scenario is the beginning of a test's name:

  linearizable    five minutes of reads and writes under SIGSTOP and SIGKILL, by ReadIndex and by lease
  pausedHolder    100 holders are paused beyond their TTL
  killedHolder, heldLock, noQuorum, increments, stoppedSubscriber
                  further faults of processes
  pods            the image and deploy/kubernetes on a real kubelet, under load (needs root and dockerd)
  hosts           hypha run behind a jump host, on Kubernetes and on Slurm (needs root, sshd, a kubelet and Slurm)
  memoryLimit     floods a container of 512 MiB with large calls (needs Docker)
  coldStart, wipedVoter, fullDisk, logStaysBounded, sleepingFollower, followerWithout, watchBehind, diverged
                  faults of disks and replicas
  manyGroups, membersComeAndGo, keysAndAuthority, revokedNode
                  groups, members and certificates
  driverKilled, driverPaused, planPaused, planCancelled, planFailed, plansOfThreeNodes, consumerKilled, nodesAreReplaced
                  rollouts
  shared          shared values of 50 MB, 20,000 shares, and a file of 1 GB on workers with a heap of 256 MB
  metaspace, greedyModules, mutatedModules
                  200 deployments of a unit; WebAssembly modules that take all they can, or are damaged
  memoryOrder     races in the lock-free classes of calls and connections, with jcstress
  randomQueries   10,000 queries over three nodes, against one DuckDB
  durable         durable calls on SQLite and PostgreSQL: kills, outages, long lines, sleepers and large tables
  streamKilled, blockedSink, distinctKeys, largeWindow, files
                  streams
  kafkaKilledPublisher, kafkaAbandonedJob, kafkaBrokerAway, kafkaSilentPartitions, kafkaBacklogUnderAQuota,
  postgresDroppedCommit
                  streams with Kafka and PostgreSQL
  upgrade         Raft and a stream on nodes of each release, which are drained or killed and replaced by today's
  releasesAgree   500 seeds of each kind of input, from tables to policies, on the last two releases and today's code
  spring          a Spring Boot project outside the checkout: SIGTERM, tests, and the order of processors
END
}

usage_bench() {
    cat <<'END'
Usage: ./hypha bench NAME [ARGUMENTS]
       ./hypha bench [NAME] [JMH ARGUMENTS]
       ./hypha bench --against RELEASE

Runs the benchmarks in bench/. Each compares Hypha with a peer or a limit in the same run, because only such ratios hold
beyond this machine. --peers adds other systems, which are downloaded then (about 400 MB). --against runs calls and
batches in turns with the jars of a release, such as 19e2b4a; that SYSTEM is hypha@RELEASE.

  calls [--peers] [SYSTEM...]
              calls to another JVM, against bare Netty and Hazelcast; a SYSTEM is hypha, hypha:uds, hypha:inline,
              hypha:tls, hypha:tls-policy, hypha:grace, netty-echo, netty-codec-vt or hazelcast
  batches [--peers] [SYSTEM...]
              batches that compute on two workers of one core each, against a pool of two threads and Hazelcast's
              executor; a SYSTEM is hypha or hazelcast
  shapes [--peers] [JOB...] [SYSTEM...]
              pipelines under hypha run, against one thread and Spark's standalone cluster; a JOB is elements, kmeans or
              distinct, and a SYSTEM is hypha, thread or spark
  network [--peers] [--relay] [SYSTEM...]
              batches on three hosts at round trips of 1 ms and 80 ms, against the ideal time and Hazelcast's executor;
              a SYSTEM is hypha, hypha:scope or hazelcast; without root, or with --relay, the hosts are on loopback
  million-calls
              a million calls of 100 ms in a scope, on 16 workers and from a caller of 256 MB, against the ideal time
  workloads [JVM_OPTION...] [NAME[+NAME]...]
              batches that download, use libraries, programs or a database, on a worker against a thread pool;
              as in: workloads -Xmx512m pdf download-first+connection-pool
  transfers [--alone] [large|long|small]...
              batches of files on two SSH hosts behind a link of 100 Mbit/s and 40 ms, against GNU parallel; needs root,
              sshd, nftables, rsync and parallel
  files [--peers] [QUERY...]
              streams over 1.2 GB of access logs, against DuckDB and Flink; a QUERY is count-json, count-csv, filter,
              sessions or count-one-file
  buckets     a stream from a bucket, against a download and the same job over files; needs weed on the PATH
  nexmark [NUMBER...]
              the queries 1 to 9 of NEXMark, against Flink
  processes   functions with @OwnProcess, against a bare echo, a node's start and the same batch in the node
  pdf         extracting text from PDFs in child JVMs, against Tika's ForkParser
  ledger      signed writes of four members, against bare Hiero
  kafka       a stream over a topic, against bare consumers
  stream      the cost of exactly once, of a frequent key and of RocksDB, on a billion events
  graphs [GRAPH...]
              six algorithms, against one thread over arrays; a GRAPH is rmat-SCALE, or a file with two ids a line
  graph-job [GRAPH...]
              reading, PageRank and writing, against one thread with a hand-written parser
  graph-texts [SCALE]
              that job with text ids of 20 bytes, against numbers
  graph-checkpoints [DIRECTORY [SCALE...]]
              a graph job with checkpoints on a disk, against the same without
  graph-processes DIRECTORY GRAPH...
              PageRank in two JVMs, connected by a Unix socket in DIRECTORY; a GRAPH is
              rmat-SCALE, or the common part of the names of a .v and a .e file of LDBC Graphalytics
  nodes [NUMBER...]
              what a node costs among 10 and 100, and how soon they notice a death
  idle-workers [NUMBER...]
              what an idle worker of hypha run costs among 10 and 100, of which all others are stand-ins
  durable [--short]
              durable calls on PostgreSQL, against a bare SQL loop and db-scheduler
  code        shared values, units and WebAssembly, against plain calls, a bare socket and bare Endive
  sql [NUMBER...]
              the queries of TPC-H on one node and on three, against bare DuckDB
  alerts [FOLDER]
              incidents found and false alerts, against a baseline, a Random Cut Forest and nearest shapes; also on the
              metrics of 'soak --record FOLDER'; the cost of watching
  shared      10,000 calls that read one value of 50 MB, against Hazelcast's near cache
  coordination
              registers, locks and events, against bare Ratis, etcd (if installed) and one-way calls
  rollout     steps against Spring Batch on PostgreSQL; admission, restart and health checks at scale
  observation throughput with metrics and traces, against none
  first-call  the first call with a record between two new JVMs, against one with two ints
  fan-out     a million calls at once, against the virtual-thread executor

These run with JMH; without a name all of them do, which takes some minutes:

  codec       convert values to bytes and back, against the serialization of the JDK
  frame       write and parse frames, against plain stores and loads
  handle      read the handle of an ended call, against a completed future
  placement   choose nodes for a call, against code written by hand; parse a selector
  local       spawn and join within one JVM, against the virtual-thread executor
  listener    the cost of listeners for a call within one JVM, against none
  log-context the cost of the logging context (MDC) for a call within one JVM, against a library without an MDC

Instead of a name you can give a pattern, such as 'Codec.*read'. Useful arguments of JMH:

  -prof gc              show the bytes that are allocated for each operation
  -f N -wi N -i N       the numbers of JVMs, warm-up iterations and measured iterations (default 1, 3, 5)
  -w TIME -r TIME       the time of each warm-up and each measured iteration (default 1s)
  -rf json -rff FILE    write the results to a file
  -l                    list the benchmarks

  --peers             add the other systems to calls, batches, network and files
  --print-classpath   print the class path of the benchmarks and exit
END
}

usage_soak() {
    cat <<'END'
Usage: ./hypha soak [OPTIONS]
       ./hypha soak --for DURATION [--seed N] [--nodes N]

Puts a cluster under constant load and disturbs it in each round: kill, pause, drain, restart, partition, a
one-way cut, a reset. Each round also loads a small new cluster, whose client closes. Then it checks:
accepted = succeeded + failed + lost; each failure has a cause; no attempt started twice; no call ran that was
reported as not run; no node still holds anything for a call. Exits with 1 at the first error, and prints the
calls concerned and how to run that round again.

  --rounds N        the number of rounds (default 100)
  --first-round N   the first round (default 1)
  --seed N          decides what happens in which round (default: random, and printed)
  --nodes N         the number of workers, at least 2 (default 5)
  --in-process      run all nodes in one JVM instead of processes, which is faster
  --for DURATION    run for a time such as 1h or 7d, in one JVM, and also load a stream, locks and durable calls;
                    fail too if live heap, threads, descriptors or disk keep growing
  --record FOLDER   with --for: write the JVM's metrics as CSV files, for 'alerts replay' and 'bench alerts'
END
}

usage_simulate() {
    cat <<'END'
Usage: ./hypha simulate [OPTIONS]
       ./hypha simulate calls [OPTIONS]    finds the races of a call instead, and has a help of its own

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
tools/bom/pom.xml lists them. samples/src/starter is a project to begin with, and docs/setup.md explains it.
END
}

usage_docs() {
    cat <<'END'
Usage: ./hypha docs

Makes the API documentation of all that programs use, in target/reports/apidocs, and prints where it begins.
END
}

usage_lab() { "$(root_of_this_script)/testkit-cluster/lab/lab.sh" --help; }

# Takes the Maven version, the number of the release, and its commit, which may be empty.
print_version() { printf 'hypha %s\nrelease %s%s\n' "$1" "$2" "${3:+ ($3)}"; }
