# shellcheck shell=sh
# What `hypha run` does on a host, in any POSIX shell. RemoteShell sends this text, and then calls its functions. Each
# answers with a line, or ends the shell. The braces make the shell read all of it before it answers.
{
    # kubectl ends the input when nothing holds the original standard error any more.
    exec 4>&2 2>&1 3<&0

    # srun --export=NONE sets neither.
    [ -n "${HOME:-}" ] || eval "HOME=~$(id -un | tr -cd 'A-Za-z0-9._@-')"
    # A pod's user has no name.
    USER=${USER:-$(id -un 2>/dev/null)} || USER=hypha
    export HOME PATH USER

    answer() { printf 'hypha-run: %s\n' "$*"; }
    fail() { printf '%s\n' "$*"; exit 73; }
    cannot_write() { fail "make room in $cache, or set XDG_CACHE_HOME on the host to a folder that can be written"; }

    system() { answer "$(uname -sm)"; }
    variable() { eval "answer \"\${$1:-}\""; }
    folder() { answer "$(pwd -P)"; }

    # Its processors, its memory in KiB, and "heap" if its options for Java choose one, with commas between them.
    size() {
        case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
            *-Xmx* | *MaxRAM* | *MaxHeapSize*) set -- heap ;;
            *) set -- '' ;;
        esac
        answer "$(nproc 2>/dev/null),$(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo 2>/dev/null),$1"
    }

    # The host's TMPDIR, unless it is of no use or the host's options for Java choose the folder.
    temporary_folder() {
        case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in *java.io.tmpdir*) answer; return ;; esac
        case ${TMPDIR:-} in /*) [ -d "$TMPDIR" ] && [ -w "$TMPDIR" ] && answer "$TMPDIR" && return ;; esac
        answer
    }

    # prepare COMMAND: takes over the variables that it sets. `module` and the like exist only in a login shell, whose
    # profile may set the PATH anew.
    prepare() {
        set -- "$(command -v bash || echo sh)" "$1" "$(command -v sh)"
        # A background job of the command may keep the pipe open, so a last line ends the list.
        variables=$({
            "$1" -lc 'PATH=$1:$PATH; eval "$2" >&2 5>&- && exec "$3" -c "export -p >&5"' sh "$PATH" "$2" "$3" \
                5>&1 >&2 </dev/null 3<&- 4>&-
            echo "# hypha-run exit code $?"
        } | while IFS= read -r line && printf '%s\n' "$line" && [ "${line% *}" != '# hypha-run exit code' ]; do :; done)
        [ "${variables##* }" = 0 ] || fail "--prepare has failed with exit code ${variables##* }; try it there with bash -l"
        command eval "$variables" 2>/dev/null
        answer
    }

    own_address() {
        set -- ${SSH_CONNECTION:-}
        [ $# -eq 4 ] || fail 'SSH_CONNECTION is not set, so its address is unknown; keep that variable in login scripts'
        answer "$3"
    }

    # The names of all that Hypha puts there begin with 32 hexadecimal digits. What no run has used for a month goes.
    open_cache() {
        cache="${XDG_CACHE_HOME:-$HOME/.cache}/hypha/run/received"
        (umask 077 && mkdir -p "$cache") 2>/dev/null && [ -w "$cache" ] || use_temporary_cache
        case $cache in *:*) fail "Java cannot read $cache because of the colon; set XDG_CACHE_HOME on the host" ;; esac
        digits='[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]'
        find "$cache" -maxdepth 1 -name "$digits$digits$digits$digits-*" -atime +30 -exec rm -rf {} +
        draft='' receiver='' received=''
        watch_for_silence </dev/null >/dev/null 2>&1 3<&- 4>&- &
        watcher=$!
        trap 'kill $watcher $receiver 2>/dev/null; rm -rf "$draft"' EXIT
        trap 'exit 75' HUP PIPE TERM # as a keeper that nobody has said farewell to
        answer "$cache"
    }

    # For a home that is missing or read-only. Another user could have made the folder, to have their code run.
    use_temporary_cache() {
        cache="${TMPDIR:-/tmp}/hypha-run-$(id -u)"
        mkdir -m 700 "$cache" 2>/dev/null
        [ -n "$(find "$cache" -prune -type d -user "$(id -u)" ! -perm -020 ! -perm -002 2>/dev/null)" ] ||
            fail "its home cannot be written, and $cache is no private folder; set XDG_CACHE_HOME on the host"
    }

    # On a link that hangs, sshd may keep this shell for hours. So it ends after two minutes without a new byte.
    watch_for_silence() {
        seconds=0 before=''
        trap 'seconds=0' USR1
        while [ $seconds -lt 120 ]; do
            sleep 1
            kill -0 $$ || return
            now=$(ls -ln "$cache" | cksum)
            [ "$now" = "$before" ] && seconds=$((seconds + 1)) || seconds=0
            before=$now
        done
        kill $$
    }

    # For a host that waits for its turn to receive.
    stay() { kill -USR1 $watcher; answer; }

    # sizes NAME...: the size and the name of each that is there.
    sizes() { answer $(cd "$cache" && { touch -ac "$@"; wc -c "$@"; } 2>/dev/null); }

    # Hosts may share a home, so the number of the process is not enough.
    name_draft() { draft="$cache/$1.$(uname -n).$$"; }

    # receive NAME BYTES: answers when the bytes may come, and again when they have.
    receive() {
        store_received
        name_draft "$1"
        answer
        head -c "$2" <&3 >"$draft" & # in the background, because only `wait` lets a trap run at once
        receiver=$!
        wait $receiver && [ $(wc -c <"$draft") -eq "$2" ] || cannot_write
        receiver='' received=$1
        answer
    }

    # Only the next call proves that the last bytes were the file's, and not the farewell of a program that was killed.
    store_received() {
        [ -z "$received" ] || publish "$draft" "$cache/$received" || cannot_write
        received=''
    }

    # publish DRAFT FILE: keeps a file of that size. With a home on NFS, replacing it would break other hosts' workers.
    publish() {
        if ln "$1" "$2" 2>/dev/null || { [ -f "$2" ] && [ $(wc -c <"$2") -eq $(wc -c <"$1") ]; }; then
            rm -f "$1"
        else
            mv -f "$1" "$2"
        fi
    }

    end_receiving() { store_received; answer; }

    # find_java VERSION FOLDER: the home of that version or a later one, or nothing. FOLDER is that of unpack_java.
    find_java() {
        touch -ac "$cache/$2"
        for java in "${GRANTED_JAVA:-}" "${JAVA_HOME:-}" "$cache/$2" /usr/lib/jvm/* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
            /Library/Java/JavaVirtualMachines/*/Contents/Home; do
            is_java "$1" && answer "$java" && return
        done
        java=$(java -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p')
        is_java "$1" && answer "$java" || answer
    }

    is_java() {
        [ -x "$java/bin/java" ] && [ "$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$java/release")" -ge "$1" ]
    } 2>/dev/null

    # unpack_java ARCHIVE FOLDER: its home.
    unpack_java() {
        name_draft "$2"
        java="$cache/$2"
        mkdir -p "$draft/$2" && tar -xzomf "$cache/$1" -C "$draft/$2" || cannot_write
        "$draft/$2/bin/java" -version </dev/null || fail 'the Java that was sent does not run there; install one'
        mv "$draft/$2" "$cache" || [ -x "$java/bin/java" ] || cannot_write # another run may have been faster
        rm -rf "$draft"
        answer "$java"
    }

    # share_classes LINKING JAR...: an option with which a worker starts sooner. The first worker that runs a call lists its
    # classes, and the next start makes an archive of them, for these very files and this Java.
    share_classes() {
        linking=$1
        shift
        name=$(printf '%032x-classes' "$(cd "$cache" && { echo "$linking"; ls -i "$@" "$java/release"; } | cksum | cut -d ' ' -f 1)")
        list=$(grep -ls dev/hypha/core/Invocation "$cache/$name".list.* | head -n 1)
        [ -z "$list" ] || archive_classes "$@" </dev/null >/dev/null 2>&1
        if [ -e "$cache/$name" ]; then
            touch -a "$cache/$name"
            answer "-XX:SharedArchiveFile=$cache/$name"
        else
            name_draft "$name.list"
            answer "-XX:DumpLoadedClassList=$draft"
        fi
    }

    # A failure leaves an empty archive, which the JVM ignores, so that no later start tries again.
    archive_classes() {
        name_draft "$name"
        mkdir "$draft"
        sed -e '/ source: /d' -e '$d' "$list" >"$draft/list" # without the program's loaders, and a line that is cut off
        jars=''
        for jar; do jars="$jars:$cache/$jar"; done
        "$java/bin/java" -Xshare:dump "-XX:SharedClassListFile=$draft/list" "-XX:SharedArchiveFile=$draft/$name" \
            "$linking" --enable-native-access=ALL-UNNAMED -cp "${jars#:}" &&
            { [ -s "$cache/$name" ] || publish "$draft/$name" "$cache/$name"; } || touch "$cache/$name"
        rm -rf "$draft" "$cache/$name".list.*
    }

    # enter FOLDER: makes it the worker's.
    enter() {
        case $1 in \~ | \~/*) set -- "$HOME${1#?}" ;; esac
        mkdir -p -- "$1" && CDPATH='' cd -- "$1" || fail "choose a --workdir that can be created, instead of $1"
        answer
    }

    # set_variable NAME VALUE: for the worker alone. The keeper removes the prefix, which keeps PATH and the like from itself.
    set_variable() {
        export "FOR_HYPHA_WORKER_$1=$2"
        answer
    }

    # start_helper JAVA ARGUMENT...: a keeper or a relay, which takes over the input and the output, and watches for
    # silence itself. The host's options for Java are meant for the worker alone.
    start_helper() {
        java=$1
        shift
        for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
            eval "[ -z \"\${$name:-}\" ] || export FOR_HYPHA_WORKER_$name=\"\${FOR_HYPHA_WORKER_$name-\$$name}\""
            unset $name
        done
        # Without a locale that the host has, Java can use only ASCII in the names of files and in arguments.
        case $(locale charmap 2>/dev/null) in '' | ANSI* | *ASCII) export LC_ALL=C.UTF-8 ;; esac
        kill $watcher
        wait $watcher 2>/dev/null
        answer
        exec "$java/bin/java" "$@" 3<&-
    }

    answer
}
