# shellcheck shell=bash
# The options of the JVM, for ./hypha and the archive's bin/hypha.

# Netty loads native libraries, and Fory reads fields by Unsafe: the JVM would warn of both.
BASIC_OPTIONS=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
JVM_OPTIONS=("${BASIC_OPTIONS[@]}")

# Matches options that name a file with more options, which can contain anything.
readonly OPTION_FILES=' ["'\'']?@|VMOptionsFile|-XX:Flags'

# Whether the user's own options match a pattern.
user_sets() { [[ " ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}" =~ $1 ]]; }

# Adds an option, unless the user's own options match the pattern.
unless_set() { user_sets "$1" || JVM_OPTIONS+=("$2"); }

# Registering Netty's events with the flight recorder would delay the first connection by more than 100 ms.
unless_set "netty\.jfr|$OPTION_FILES" -Dio.netty.jfr.enabled=false

# Tells nodes the commit of Hypha, if it is known.
pass_commit() { [[ -z "$1" ]] || JVM_OPTIONS+=("-Dhypha.commit=$1"); }

# Whether a command line starts a node or a console, and not one of their subcommands.
is_server() { [[ ("$1" == node || "$1" == console) && "${2:--}" == [-@]* ]]; }

# For commands that end soon: the second compiler and the threads of G1 cost them more than they gain. Two collectors
# are an error.
start_lean() {
    unless_set Tiered -XX:TieredStopAtLevel=1
    unless_set "GC|AggressiveHeap|$OPTION_FILES" -XX:+UseSerialGC
}

# Only the second compiler uses the processor's AES. Without these, a later start of it would make the first 100 MB over
# TLS twenty times as costly.
readonly EARLY_CIPHERS=(-XX:CompileCommand=quiet
    '-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.GHASH::update,0.01'
    '-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.CounterMode::crypt,0.01')

# On a small node the second compiler takes its time from the calls. By default it begins after 5,000 of them, and
# needs more time for the code around a call than it saves in the next 20,000. Hot loops still get it at once.
optimize_later_if_small() {
    ! may_delay_compiler || JVM_OPTIONS+=(-XX:Tier4InvocationThreshold=40000 -XX:Tier4CompileThreshold=100000
        "${EARLY_CIPHERS[@]}")
}

# A run begins with loops that are hot only once, over manifests and elliptic curves. On a small machine the second
# compiler would delay the workers' start for them.
optimize_run_later_if_small() {
    ! may_delay_compiler || JVM_OPTIONS+=(-XX:Tier4InvocationThreshold=40000 -XX:Tier4CompileThreshold=400000
        -XX:Tier4BackEdgeThreshold=400000 "${EARLY_CIPHERS[@]}")
}

may_delay_compiler() { (($(nproc 2>/dev/null || echo 99) <= 2)) && ! user_sets "Tier4|CompileThreshold|$OPTION_FILES"; }

# Replaces this process by Java, which so gets the signals. The first argument is the class path.
run() {
    local classpath="$1"
    shift
    exec "$JAVA_HOME/bin/java" "${JVM_OPTIONS[@]}" -cp "$classpath" "$@"
}
