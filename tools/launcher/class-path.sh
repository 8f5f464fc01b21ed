# shellcheck shell=bash
# Puts the user's jars after Hypha's own, which are in OWN_CLASS_PATH. ClassPathCheck in the module cli then says what
# is wrong with them, and gives the functions their own versions of libraries.

# The entries of --class-path and of --class-path-first, each with a colon after it.
GIVEN=''
FIRST=''

# Moves the values of these options into GIVEN and FIRST, and leaves the other arguments in ARGUMENTS.
take_class_path() {
    ARGUMENTS=()
    while (($# > 0)); do
        case "$1" in
            --class-path)
                (($# > 1)) || die "--class-path needs the jars"
                GIVEN+="$2:"
                shift ;;
            --class-path=*) GIVEN+="${1#*=}:" ;;
            --class-path-first)
                (($# > 1)) || die "--class-path-first needs the jars"
                FIRST+="$2:"
                shift ;;
            --class-path-first=*) FIRST+="${1#*=}:" ;;
            --) ARGUMENTS+=("$@"); return ;;
            *) ARGUMENTS+=("$1") ;;
        esac
        shift
    done
}

# Leaves in BOOT_JARS those files of a class path that may be executable archives of Spring Boot.
find_boot_jars() {
    local rest="$1:" entry file files=()
    while [[ -n "$rest" ]]; do
        entry="${rest%%:*}"
        rest="${rest#*:}"
        case "$entry" in
            '*' | */'*') for file in "${entry%?}"*.jar; do [[ ! -f "$file" ]] || files+=("$file"); done ;;
            *) [[ ! -f "$entry" ]] || files+=("$entry") ;;
        esac
    done
    BOOT_JARS=()
    ((${#files[@]} > 0)) || return 0
    while IFS= read -r file; do
        BOOT_JARS+=("$file")
    done < <(LC_ALL=C grep -lsF -e -INF/classes/ -- "${files[@]}" || true)
}

# Prints the folder with the content of BOOT_JARS. The user's options are for the command: a debugger would wait here.
unpack_boot_jars() {
    env -u JDK_JAVA_OPTIONS -u JAVA_TOOL_OPTIONS -u _JAVA_OPTIONS "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 \
        "-Djava.io.tmpdir=${TMPDIR:-/tmp}" -cp "$OWN_CLASS_PATH" dev.hypha.cli.internal.classpath.BootJars "${BOOT_JARS[@]}" |
        sed -n 's/^unpacked: //p' # the JVM prints its own warnings here too
}

# Leaves the whole class path in CLASS_PATH: FIRST, Hypha's own, GIVEN, and the entries of the argument, if any.
join_class_path() {
    local after="${1:-}" unpacked
    find_boot_jars "$GIVEN$after"
    if ((${#BOOT_JARS[@]} > 0)); then
        # An application contains Hypha and many of its libraries, so it comes last.
        unpacked="$(unpack_boot_jars)" || exit 1
        if [[ -n "$unpacked" ]]; then
            after+="${after:+:}$unpacked/classes:$unpacked/lib/*"
            JVM_OPTIONS+=("-Dhypha.class-path.unpacked=$unpacked")
        fi
    fi
    [[ -z "$GIVEN" ]] || JVM_OPTIONS+=("-Dhypha.class-path.given=${GIVEN%:}")
    [[ -z "$after" ]] || JVM_OPTIONS+=("-Dhypha.class-path.after=$after")
    [[ -z "$FIRST" ]] || JVM_OPTIONS+=("-Dhypha.class-path.first=${FIRST%:}")
    CLASS_PATH="$FIRST$OWN_CLASS_PATH${GIVEN:+:${GIVEN%:}}${after:+:$after}"
}
