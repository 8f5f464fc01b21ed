#!/usr/bin/env bash
# What `./hypha trial` does: runs the scenarios whose names begin with $2, or all, with the seed $1, and at full length
# if $3 is true. A failed scenario does not stop the others, and the last lines say how each has ended.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

reports() { find . -path '*/target/surefire-reports/TEST-*.xml' "$@"; }

reports -delete
status=0
./mvnw -B -q -T1 -Dquick verify -Dgroups='trial | long' -DexcludedGroups=none -Dtest.jit= \
    -Dhypha.trial="$3" -Dhypha.test.seed="$1" -Dtest="*Test#$2*" \
    -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.failure.ignore=true || status=$?

reports -exec cat {} + | awk -v build="$status" '
    function attribute(name,    text) {
        text = $0
        sub(".* " name "=\"", "", text)
        sub("\".*", "", text)
        return text
    }
    function end_scenario() {
        if (scenario == "") return
        printf "trial: %-7s %5.0f s  %s%s\n", outcome, seconds, scenario, why
        count[outcome]++
    }
    /^  <testcase / {
        end_scenario()
        scenario = attribute("name")
        if (scenario == "") scenario = attribute("classname")
        seconds = attribute("time")
        outcome = "passed"
        why = ""
    }
    /^    <(failure|error|skipped)[ \/>]/ {
        outcome = /^    <skipped/ ? "skipped" : "FAILED"
        if (/ message="/) why = ": " substr(attribute("message"), 1, 100)
    }
    END {
        end_scenario()
        printf "trial: %d passed, %d failed, %d skipped\n", count["passed"], count["FAILED"], count["skipped"]
        if (build != 0) print "trial: the build has failed, so some scenarios have not run"
        exit build != 0 || count["FAILED"] > 0 || count["passed"] == 0
    }'
