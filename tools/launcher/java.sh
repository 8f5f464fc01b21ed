# shellcheck shell=bash
# Finds Java 25 or later, for ./hypha and the archive's bin/hypha.

readonly JDK=25

# Whether the Java in $1 has the program $2, and a version from JDK to $3.
is_java() {
    local line pattern='^JAVA_VERSION="([0-9]+)'
    [[ -n "$1" && -x "$1/bin/$2" && -r "$1/release" ]] || return 1
    while IFS= read -r line || [[ -n "$line" ]]; do
        [[ "$line" =~ $pattern ]] && ((BASH_REMATCH[1] >= JDK && BASH_REMATCH[1] <= $3)) && return 0
    done <"$1/release"
    return 1
}

# Prints the home of a Java with the program $1, and a version up to $2.
search_java() {
    local home
    for home in "${JAVA_HOME:-}" /usr/lib/jvm/* "${SDKMAN_DIR:-${HOME:-}/.sdkman}"/candidates/java/* "${HOME:-}"/.jdks/* \
        {,"${HOME:-}"}/Library/Java/JavaVirtualMachines/*/Contents/Home \
        {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
        if is_java "$home" "$@"; then
            printf '%s\n' "$home"
            return
        fi
    done
    home="$(java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p')"
    is_java "$home" "$@" && printf '%s\n' "$home"
}
