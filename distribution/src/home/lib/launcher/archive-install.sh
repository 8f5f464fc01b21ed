# shellcheck shell=bash
# `hypha install` of the archive: copies the bundle's Maven repository into the local one.

local_repository() {
    local named=''
    if [[ "${MAVEN_ARGS:-} ${MAVEN_OPTS:-}" =~ -Dmaven\.repo\.local=([^ ]+) ]]; then
        named="${BASH_REMATCH[1]}"
    elif [[ -r "$HOME/.m2/settings.xml" ]]; then
        # Without comments, as Maven's own template has an example in one.
        named="$(tr -d '\r\n' <"$HOME/.m2/settings.xml" | sed -E 's/<!--([^-]|-[^-])*-->//g' |
            sed -n 's|.*<localRepository>[[:space:]]*\([^<]*[^<[:space:]]\)[[:space:]]*</localRepository>.*|\1|p')"
        named="${named//'${user.home}'/$HOME}"
    fi
    [[ "$named" != *'${'* ]] ||
        die "the local repository is '$named'; name its folder in MAVEN_ARGS=-Dmaven.repo.local=FOLDER"
    echo "${named:-$HOME/.m2/repository}"
}

install_for_other_builds() {
    local version bundle repository module file name
    version="$(version)"
    bundle="${ROOT%/*}/hypha-$version-maven"
    repository="$(local_repository)"
    if [[ ! -d "$bundle" ]]; then
        [[ -f "$bundle.tar.gz" ]] ||
            die "install needs $bundle.tar.gz, the other archive of the release bundle; put it there"
        UNPACKED="$(mktemp -d)"
        trap 'rm -rf "$UNPACKED"' EXIT
        tar -C "$UNPACKED" -xzf "$bundle.tar.gz"
        bundle="$UNPACKED/${bundle##*/}"
    fi
    for module in bom "$@"; do
        [[ -d "$bundle/dev/hypha/$module/$version" ]] ||
            die "no module '$module' to install; there are: $(cd "$bundle/dev/hypha" && echo *)"
    done
    for file in "$bundle"/dev/hypha/*/"$version"/*.{pom,jar}; do
        name="${file#"$bundle"/}"
        # A remote repository has a time in the names of snapshots, and a local one has not.
        [[ ! "$name" =~ ^(.*)-[0-9]{8}\.[0-9]{6}-[0-9]+(.*)$ ]] || name="${BASH_REMATCH[1]}-SNAPSHOT${BASH_REMATCH[2]}"
        mkdir -p "$repository/${name%/*}"
        cp "$file" "$repository/$name"
        # Otherwise Maven may go on with what it has downloaded earlier.
        rm -f "$repository/${name%/*}"/{_remote.repositories,maven-metadata-*.xml}
    done
    say "Installed in $repository. A project to begin with is in samples/src/starter; docs/setup.md explains it."
}
