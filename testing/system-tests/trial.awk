# Reads Surefire's reports of the runs of a trial, the oldest first. A scenario is a method with all its invocations,
# or all nested tests of a class, because other classes may inherit these under the same names.
#   mode=summary     prints how each scenario has last ended, and exits with 1 if one has failed or `build` is not 0
#   mode=exclusions  prints the patterns that make Surefire leave out those that have passed

function attribute(name,    text) {
    text = $0
    sub(".* " name "=\"", "", text)
    sub("\".*", "", text)
    return text
}

function unescaped(text) {
    gsub(/&lt;/, "<", text)
    gsub(/&gt;/, ">", text)
    gsub(/&quot;/, "\"", text)
    gsub(/&apos;/, "'", text)
    gsub(/&#[0-9]+;/, " ", text)
    gsub(/&amp;/, "\\&", text)
    return text
}

function begin_attempt(key) {
    if (!(key in report)) order[++scenarios] = key
    if (outcome[key] == "FAILED") failed_before[key]++
    report[key] = FILENAME
    outcome[key] = "passed"
    seconds[key] = cases[key] = skips[key] = 0
    why[key] = ""
}

function end_as(result) {
    outcome[scenario] = result
    why[scenario] = / message="/ ? ": " substr(unescaped(attribute("message")), 1, 100) : ""
}

function print_exclusions(    i, part, methods, open, class) {
    for (i = 1; i <= scenarios; i++) {
        split(order[i], part, "#")
        if (outcome[order[i]] == "passed" && part[2] != "" && outcome[part[1] "#"] != "FAILED") {
            methods[part[1]] = methods[part[1]] "+" part[2]
        } else if (outcome[order[i]] != "passed") {
            open[part[1]]
        }
    }
    for (class in methods) {
        if (methods[class] == "+(nested)" && !(class in open)) printf "!%s*,", class
        else if (methods[class] !~ /nested\)/) printf "!%s#%s,", class, substr(methods[class], 2)
    }
}

function print_summary(    i, key, name, count, repeated) {
    for (i = 1; i <= scenarios; i++) {
        name = key = order[i]
        sub(/.*\./, "", name)
        sub(/#$/, "", name)
        if (outcome[key] == "passed" && failed_before[key]) {
            why[key] = " (earlier failures: " failed_before[key] ")"
            repeated++
        }
        printf "trial: %-7s %5.0f s  %s%s\n", outcome[key], seconds[key], name, why[key]
        count[outcome[key]]++
    }
    printf "trial: %d passed%s, %d failed, %d skipped\n", count["passed"],
        repeated ? " (" repeated " after a failure)" : "", count["FAILED"], count["skipped"]
    if (build != 0) print "trial: the build has failed, so some scenarios have not run"
    if (build != 0 || count["FAILED"] > 0) print "trial: add --resume to run only what has not passed"
    exit build != 0 || count["FAILED"] > 0 || count["passed"] == 0
}

/^<testsuite / {
    # What fails before or after all methods has no name. It counts until the class runs again.
    suite = attribute("name")
    if ((suite "#") in report) begin_attempt(suite "#")
}

/^  <testcase / {
    method = attribute("name")
    sub(/[([].*/, "", method)
    scenario = suite "#" (attribute("classname") == suite ? method : "(nested)")
    if (!(scenario in report) || report[scenario] != FILENAME) begin_attempt(scenario)
    seconds[scenario] += attribute("time")
    cases[scenario]++
    if (outcome[scenario] == "skipped") end_as("passed")
}

/^    <skipped[ \/>]/ && ++skips[scenario] == cases[scenario] { end_as("skipped") }

/^    <(failure|error)[ \/>]/ && outcome[scenario] != "FAILED" { end_as("FAILED") }

END {
    if (mode == "exclusions") print_exclusions()
    else print_summary()
}
