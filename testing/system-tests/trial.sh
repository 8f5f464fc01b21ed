#!/usr/bin/env bash
# What `./hypha trial` does. A trial has one run, or more with --resume, and each keeps its reports in target/trial/N.
set -euo pipefail
shopt -s nullglob
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

readonly KEPT="$PWD/target/trial"
# Surefire matches a nested test by the class that declares it, and not by the one that inherits it.
readonly INHERITED='*Contract$*'

die() { printf 'hypha: %s\n' "$*" >&2; exit 1; }

tagged_classes() { grep -rlE --include='*Test.java' '@Tag\("(trial|long)"\)' "$@"; }

# Adds to `modules` and `patterns` the folder of a module, or the scenarios whose names begin with a word.
choose() {
    local files file class method=''
    if [[ "$1" == */* ]]; then
        files="$(tagged_classes -s "${1%/}/src/test")" || return 1
        patterns+="$INHERITED,"
    else
        files="$(tagged_classes {*,*/*}/src/test | xargs grep -lF "void $1")" || return 1
        method="#$1*"
    fi
    for file in $files; do
        class="${file#*/src/test/java/}"
        modules+="${modules:+,}${file%%/src/test/*}"
        patterns+="${class%.java}*$method," # with its nested classes
    done
}

# Reads the reports of all runs, the oldest first. The arguments are variables of trial.awk.
outcomes() {
    local each reports=(/dev/null)
    for ((each = 1; each <= run; each++)); do
        reports+=("$KEPT/$each"/TEST-*.xml)
    done
    awk -f testing/system-tests/trial.awk "$@" "${reports[@]}"
}

# Of all that Surefire says, only the start of a class shows progress.
show_progress() {
    local line
    while IFS= read -r line; do
        case "$line" in
            '[INFO] Running '*) echo "trial: minute $((SECONDS / 60)): ${line##*.}" ;;
            '[INFO]'*) ;;
            *) printf '%s\n' "$line" ;;
        esac
    done
}

seed='' form='' resume=false names='' modules='' patterns=''
while (($# > 0)); do
    case "$1" in
        --short) form=short ;;
        --resume) resume=true ;;
        --seed)
            [[ "${2:-}" =~ ^[0-9]+$ ]] || die "--seed needs a number, got: ${2:-}"
            seed="$2"
            shift ;;
        -*) die "trial has no option $1; ./hypha trial --help lists them" ;;
        *)
            choose "$1" || die "there is no scenario '$1'; ./hypha trial --help lists them"
            names+="${names:+, }$1" ;;
    esac
    shift
done

if $resume; then
    [[ -s "$KEPT/options" ]] || die "there is no trial to resume; begin one without --resume"
    read -r kept_form kept_seed <"$KEPT/options"
    [[ "${form:-$kept_form} ${seed:-$kept_seed}" == "$kept_form $kept_seed" ]] ||
        die "the last trial ran the $kept_form forms with seed $kept_seed; resume it without --short and --seed"
else
    rm -rf "$KEPT"
    mkdir -p "$KEPT"
    echo "${form:-full} ${seed:-1}" >"$KEPT/options"
fi
read -r form seed <"$KEPT/options"
runs=("$KEPT"/*/)
run=$((${#runs[@]} + 1))
mkdir "$KEPT/$run"

echo "trial: running ${names:-all scenarios} with seed $seed$(! $resume || echo ', except what has passed')"
status=0 passed="$(outcomes mode=exclusions)"
# Runs the scenarios with some tags. The other arguments are for Maven.
pass() {
    ./mvnw -B -q "${@:2}" -Dhypha.test.seed="$seed" -Dquick verify ${modules:+-am -pl "$modules"} \
        -Dgroups="$1" -DexcludedGroups=none -Dmaven.test.redirectTestOutputToFile=false \
        -Dtest="${patterns:-*Test*,$INHERITED,}$passed" -Dtest.reports="$KEPT/$run" \
        -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire=info \
        -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.failure.ignore=true | show_progress || status=$?
}

if [[ "$form" == short ]]; then
    pass 'trial | long' -T2 -Dhypha.trial=false
else
    pass '(trial | long) & !timed' -T2 -Dtest.jit= -Dhypha.trial=true
    pass timed -T1 -DforkCount=1 -Dtest.jit= -Dhypha.trial=true # a second class at a time would falsify the times
fi
outcomes mode=summary build="$status"
