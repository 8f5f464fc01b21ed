# shellcheck shell=bash
# The help of the archive's bin/hypha. It starts no JVM: the build has written the pages in HELP_PAGES.

archive_usage() {
    printf 'Usage: hypha COMMAND [ARGUMENTS]\n\n'
    local more="Nodes and the console load your functions from the jars in $ROOT/functions."
    if is_small; then
        list_group 'Commands of this small archive' "$SMALL_COMMANDS"
        more="Nodes, the console and the libraries are in the full archive, hypha-$(version).tar.gz."
    else
        list_commands
        echo
    fi
    cat <<END
hypha COMMAND --help shows the options, and hypha --version the version. The manual begins in README.md.
$more

Environment:
  JAVA_HOME          a Java 25; if it is not set or an older version, the launcher looks for one
  JDK_JAVA_OPTIONS   more options for the JVM, such as -Xmx2g
END
}

usage_cache() {
    cat <<'END'
Usage: hypha cache

Makes a cache of loaded classes, with which nodes and commands start in about half the time. It goes into the folder
cache of this installation, or into ~/.cache/hypha if that is read-only. Run it again after a change of Java or of lib.

Commands make a missing cache in the background, but not as a service or in a container. docs/deployment.md has more.
END
}

# This replaces the text of a checkout, which builds what it installs.
usage_install() {
    cat <<'END'
Usage: hypha install [MODULE...]

Copies Hypha's artifacts into the local Maven repository, for projects of your own. It takes them from the bundle's
hypha-VERSION-maven.tar.gz, which must lie beside this installation, packed or unpacked. It installs all modules, and
checks that those you name are among them. docs/setup.md explains the starter project.

  MAVEN_ARGS   with -Dmaven.repo.local=FOLDER, names another repository than that of ~/.m2/settings.xml
END
}

# Prints the help that the arguments ask for, and exits. Returns if they ask for none, or if only Java has it.
print_help_if_prepared() {
    local page
    case "$#:${*: -1}" in
        2:-h | 2:--help) page="$1" ;;
        3:-h | 3:--help) page="$1.$2" ;;
        *) return 0 ;;
    esac
    if [[ -f "$HELP_PAGES/$page" ]]; then
        cat "$HELP_PAGES/$page"
        class_path_help "$page"
        exit
    elif is_command "$page"; then
        "usage_$page" | sed 's|\./hypha |hypha |g'
        exit
    fi
}
