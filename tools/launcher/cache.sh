# shellcheck shell=bash
# A JVM starts in a fraction of the time with a cache of the classes that it will need (JEP 483). A training run
# makes it; until then everything starts without it. The cache belongs to one JDK and to one build, which BUILD names
# and whose class path is OWN_CLASS_PATH. More jars may follow that class path, but none may precede it.
#
# The first argument of each function is the file STATE:
#
#   STATE          the build and the JDK, the cache's file, and the class path with jars, a line each
#   STATE.BUILD.N  the N-th attempt to make it: the process, and what it printed

readonly ATTEMPTS=3

# The JVM does not start with a cache if it is also told to use another one, or none.
can_use_cache() { ! user_sets "AOT|[Ss]hare|Archive|$OPTION_FILES"; }

# Leaves in CACHE_KEY what a cache must have been made for.
cache_key() {
    local line
    CACHE_KEY="$BUILD $JAVA_HOME"
    while IFS= read -r line; do
        case "$line" in
            IMPLEMENTOR* | JAVA_RUNTIME_VERSION=*) CACHE_KEY+=" $line" ;;
        esac
    done <"$JAVA_HOME/release"
}

# Puts a cache into JVM_OPTIONS and OWN_CLASS_PATH. Fails if there is no current one.
use_cache() {
    local key='' cache='' jars='' entry
    [[ -r "$1" ]] || return 1
    { IFS= read -r key && IFS= read -r cache && IFS= read -r jars; } <"$1" || return 1
    cache_key
    [[ "$key" == "$CACHE_KEY" && -r "$cache" ]] || return 1
    local IFS=:
    for entry in $jars; do
        [[ -r "$entry" ]] || return 1
    done
    OWN_CLASS_PATH="$jars"
    # A JVM that cannot use the cache, for example with another collector, runs without it. The property is for
    # programs that start more JVMs.
    JVM_OPTIONS+=("-XX:AOTCache=$cache" '-Xlog:aot*=off' '-Xlog:cds*=off' "-Dhypha.aot.cache=$cache")
}

# Begins to make a cache in the background, unless someone is doing so, or has tried too often. More arguments are
# classes whose main methods the training runs too.
make_cache_in_background() {
    local attempt file process
    for ((attempt = 1; attempt <= ATTEMPTS; attempt++)); do
        file="$1.$BUILD.$attempt"
        if (set -o noclobber && : >"$file") 2>/dev/null; then
            # The inner shell is nobody's child, so that the JVM that replaces this script has no foreign ones.
            ({ trap '' HUP && make_cache "$1" "$file" "${@:2}"; } </dev/null >>"$file" 2>&1 &)
            return
        fi
        process=''
        [[ -r "$file" ]] && { IFS= read -r process <"$file" || true; }
        [[ -n "$process" ]] || return 0 # it begins now, or nothing can be written here
        ! kill -0 "$process" 2>/dev/null || return 0
    done
}

# Makes a cache. The second argument is the file of the attempt, which gets the output.
make_cache() {
    local state="$1" log="$2" cache="$2.aot" jars java old
    sh -c 'echo "$PPID"'
    cache_key
    # Without the user's settings for JVMs, nodes and telemetry. The locale decides how Java reads the names of files.
    java=(nice -n 10 env -i "PATH=$PATH" "HOME=${HOME:-/}" "TMPDIR=${TMPDIR:-/tmp}"
        "LC_CTYPE=${LC_ALL:-${LC_CTYPE:-${LANG:-C}}}" "$JAVA_HOME/bin/java" "${BASIC_OPTIONS[@]}")
    # Adapters are machine code for this processor. JDK 25 would run them on any other, and crash (JDK-8388703).
    # With profiles of the training, the JDK's methods would be compiled for that, also within the user's functions.
    jars="$("${java[@]}" -cp "$OWN_CLASS_PATH" dev.hypha.cli.internal.classpath.ClassJars "${state%/*}/jars")" &&
        "${java[@]}" -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTRecordTraining \
            "-XX:AOTCacheOutput=$cache" -cp "$jars" dev.hypha.cli.TrainingRun "${@:3}" &&
        [[ -s "$cache" && -e "$log" ]] && # a new build removes the log
        printf '%s\n' "$CACHE_KEY" "$cache" "$jars" >"$cache.new" &&
        mv "$cache.new" "$state" ||
        { rm -f "$cache"*; return 1; }
    for old in "$state".*.aot; do
        [[ "$old" == "$cache" ]] || rm -f "$old"
    done
}
