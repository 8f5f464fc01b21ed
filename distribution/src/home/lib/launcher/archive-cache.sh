# shellcheck shell=bash
# Where an installation keeps its cache of classes, and when it makes one. cache.sh says how.
#
# `hypha cache` writes into the installation, for all users. Other commands never change the installation: they write
# into a folder of the user, one for each installation and machine, since machines may share a home.

readonly OWN_CACHE="$ROOT/cache" USER_CACHES="${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/hypha"

# The training run takes about 1 GiB.
readonly FREE_KIB_FOR_TRAINING=$((2 << 20))

# Names the jars and the JDK in BUILD. As the JVM does, it tells jars by their path, size and time.
name_build() {
    local files=("$ROOT"/lib/*.jar "$JAVA_HOME/release")
    BUILD="$({ stat -L -c '%n %s %Y' "${files[@]}" || stat -L -f '%N %z %m' "${files[@]}"; } 2>/dev/null |
        LC_ALL=C sort | cksum)" || return 1
    BUILD="${BUILD%% *}"
}

name_user_cache() {
    USER_CACHE="$(cksum <<<"$ROOT")"
    USER_CACHE="$USER_CACHES/$HOSTNAME/${USER_CACHE%% *}"
}

# Creates the user's folder, and deletes those of installations that are gone.
make_user_folder() {
    local each
    (umask 077 && mkdir -p "$USER_CACHE") 2>/dev/null || return 1
    [[ -L "$USER_CACHE/installation" ]] || ln -sn "$ROOT" "$USER_CACHE/installation" 2>/dev/null || true
    for each in "$USER_CACHES/$HOSTNAME"/*/installation; do
        [[ ! -L "$each" || -e "$each" ]] || rm -rf "${each%/*}"
    done
}

# A container or a service has been given its processors and memory for the node alone. Its command is process 1, or has
# that or none as its parent.
may_work_in_background() {
    local free
    ((PPID > 1)) && [[ -z "${KUBERNETES_SERVICE_HOST:-}" ]] || return 1
    ! memory_limit >/dev/null && ! grep -qs '\.service$' /proc/self/cgroup || return 1
    free="$(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' /proc/meminfo 2>/dev/null || true)"
    ((${free:-$FREE_KIB_FOR_TRAINING} >= FREE_KIB_FOR_TRAINING))
}

# Uses a cache if there is one, and otherwise may begin to make one. No command fails for lack of it.
start_sooner() {
    can_use_cache && name_build || return 0
    use_cache "$OWN_CACHE/classes" && return
    name_user_cache
    use_cache "$USER_CACHE/classes" && return
    if may_work_in_background && make_user_folder; then
        make_cache_in_background "$USER_CACHE/classes" || true
    fi
}

make_cache_now() {
    local folder="$OWN_CACHE" log
    name_build || die "the jars in $ROOT/lib cannot be listed with stat"
    if ! mkdir -p "$folder" 2>/dev/null || [[ ! -w "$folder" ]]; then
        name_user_cache
        folder="$USER_CACHE"
        make_user_folder && [[ -w "$folder" ]] ||
            die "neither $OWN_CACHE nor $folder can be written; set XDG_CACHE_HOME to a folder that can"
    fi
    if ! use_cache "$folder/classes"; then
        say "Making the cache with $JAVA_HOME (it takes about half a minute)"
        log="$folder/classes.$BUILD.process-$$"
        make_cache "$folder/classes" "$log" >"$log" 2>&1 || die "no cache could be made; $log says why"
    fi
    say "The cache is in $folder"
}
