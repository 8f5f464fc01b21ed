package dev.hypha.compatibility;

import dev.hypha.compatibility.Results.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Compares today's results with those of the releases.
///
/// @param upgrading the text of the [ReleaseNotes]
/// @param log what today's run has printed
record ResultsComparison(
        Results today, List<Release> releases, List<KnownDifference> known, String upgrading, String log) {
    /// What a release has recorded.
    ///
    /// @param programs the names of those that it can run
    record Release(String name, List<String> programs, Results results) {}

    List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (Release release : releases) {
            Set<String> names = new TreeSet<>(release.results.byCase().keySet());
            today.byCase().keySet().stream()
                    .filter(name -> release.programs.contains(name.substring(0, name.indexOf('.'))))
                    .forEach(names::add);
            names.forEach(name -> problem(name, release).ifPresent(problem -> problems.add(name + " " + problem)));
        }
        known.forEach(entry -> check(entry, problems));
        return problems;
    }

    private Optional<String> problem(String name, Release release) {
        Result then = release.results.byCase().get(name);
        Result now = today.byCase().get(name);
        if (then == null) {
            return Optional.of("has no result of " + release.name + "; run testing/compatibility/record-results");
        } else if (now == null || !now.input().equals(then.input())) {
            return Optional.of(
                    "has changed or is gone since " + release.name + " ran it; restore it, and add a new case");
        } else if (now.equals(then)
                || known.stream().anyMatch(entry -> entry.covers(name, release.name) && expects(entry, name, now))) {
            return Optional.empty();
        }
        return Optional.of(
                "differs; mend that, or list it with today's result in testing/compatibility/corpus/differences.yaml\n    "
                        + release.name + ": " + then.text() + "\n    today:   " + now.text());
    }

    /// An entry allows one result, so that it does not hide a later change.
    private boolean expects(KnownDifference entry, String name, Result now) {
        return entry.today() != null
                ? entry.today().equals(now.text())
                : releases.stream()
                        .anyMatch(other -> now.equals(other.results.byCase().get(name)));
    }

    private void check(KnownDifference entry, List<String> problems) {
        if (entry.upgrading() != null && !upgrading.replaceAll("\\s+", " ").contains(entry.upgrading())) {
            problems.add("docs/releases.md lacks '" + entry.upgrading() + "', which describes " + entry.cases());
        }
        if (entry.warns() != null && !log.contains(entry.warns())) {
            problems.add("the log lacks '" + entry.warns() + "', which warns of " + entry.cases());
        }
        for (String name : entry.cases()) {
            entry.releases().stream()
                    .filter(listed -> releases.stream()
                            .noneMatch(release -> release.name.equals(listed) && differs(name, release)))
                    .forEach(listed -> problems.add(
                            name + " does not differ from " + listed + "; remove it from differences.yaml"));
        }
    }

    private boolean differs(String pattern, Release release) {
        return release.results.byCase().entrySet().stream()
                .anyMatch(then -> KnownDifference.matches(pattern, then.getKey())
                        && !then.getValue().equals(today.byCase().get(then.getKey())));
    }
}
