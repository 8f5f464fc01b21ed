# shellcheck shell=bash
# Completes the commands in COMMANDS and their options. It takes them from the help texts and the folder HELP_PAGES, so it
# starts no JVM and no build.

is_command() { [[ "$1" != *' '* && " $COMMANDS " == *" $1 "* ]]; }

# Prints what a shell needs to load. The arguments are the launcher and, optionally, the shell.
completion_script() {
    [[ "${2:-bash}" == bash || "$2" == zsh ]] || die "there is a completion for bash and zsh, but none for '$2'"
    printf '_hypha_launcher=%q\n' "$1"
    cat <<'END'
_hypha() {
    COMPREPLY=($("$_hypha_launcher" __complete "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[@]:1:$((COMP_CWORD - 1))}"))
}
if [ -n "${ZSH_VERSION:-}" ]; then
    whence compdef >/dev/null || { autoload -Uz compinit && compinit; }
    autoload -Uz bashcompinit && bashcompinit
fi
complete -o default -F _hypha hypha ./hypha bin/hypha
END
}

# Prints the words that can complete the first argument. The other arguments are the words before it.
completions() {
    local begun="${1:-}" command="${2:-}" pages="$HELP_PAGES" words='' page
    if [[ -z "$command" ]]; then
        words="$COMMANDS --help --version"
    elif ! is_command "$command"; then
        return
    elif [[ "$begun" == -* ]]; then
        words="--help $({ cat "$pages/$command.${3:-}" || command_help "$command" || true; } \
            2>/dev/null | sed -nE 's/^ {2,6}(-[a-z], )?(--[a-z][a-z-]*).*/\2/p')"
    elif [[ $# -eq 2 && "$command" == bench ]]; then
        words="$(usage_bench | sed -nE 's/^  ([a-z][a-z-]*).*/\1/p')"
    elif [[ $# -eq 2 ]]; then
        for page in "$pages/$command".*; do
            [[ ! -e "$page" ]] || words+=" ${page##*.}"
        done
    fi
    { compgen -W "$words" -- "$begun" || true; } | sort -u
}
