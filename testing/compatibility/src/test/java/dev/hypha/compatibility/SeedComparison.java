package dev.hypha.compatibility;

import dev.hypha.compatibility.SeedInput.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares today's result for one input with those of the releases that can run it.
record SeedComparison(Set<Trait> traits, List<String> releases, Versions versions) {
    static final String TODAY = "today";

    private static final int SHOWN_LINES = 12;

    /// Runs the input.
    interface Versions {
        /// Returns the result of one version.
        ///
        /// @param version the name of a release, or [#TODAY]
        /// @param options further ones for its tables or its workflow
        String result(String version, String options) throws IOException;
    }

    /// A release whose result is not today's.
    ///
    /// @param entries those that accept this; none if it is a problem
    record Difference(String release, List<AcceptedDifference> entries) {}

    List<Difference> differences(List<AcceptedDifference> accepted) throws IOException {
        List<Difference> all = new ArrayList<>();
        for (String release : releases) {
            String result = result(release);
            if (!result.equals(result(TODAY))) {
                List<AcceptedDifference> covering = accepted.stream()
                        .filter(entry -> entry.covers(release, traits, result))
                        .toList();
                all.add(new Difference(release, accepting(release, covering)));
            }
        }
        return all;
    }

    private List<AcceptedDifference> accepting(String release, List<AcceptedDifference> covering) throws IOException {
        for (AcceptedDifference entry : covering) {
            if (entry.hasOptions() ? areEqualWith(List.of(entry), release) : anyReleaseEqualsToday()) {
                return List.of(entry);
            }
        }
        // One input may meet several changes.
        List<AcceptedDifference> all =
                covering.stream().filter(AcceptedDifference::hasOptions).toList();
        return areEqualWith(all, release) ? all : List.of();
    }

    private boolean areEqualWith(List<AcceptedDifference> entries, String release) throws IOException {
        return versions.result(TODAY, options(entries, AcceptedDifference::todayWith))
                .equals(versions.result(release, options(entries, AcceptedDifference::releaseWith)));
    }

    private static String options(List<AcceptedDifference> entries, Function<AcceptedDifference, String> part) {
        return entries.stream()
                .map(part)
                .flatMap(each -> Stream.of(each.split(" ")))
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private boolean anyReleaseEqualsToday() throws IOException {
        for (String release : releases) {
            if (result(release).equals(result(TODAY))) {
                return true;
            }
        }
        return false;
    }

    /// The results of a release and of today. Of long ones it shows the lines that the other lacks.
    String describe(String release) throws IOException {
        return shown(release, TODAY) + shown(TODAY, release);
    }

    private String shown(String version, String other) throws IOException {
        List<String> lines = result(version).lines().toList();
        String title = version;
        if (lines.size() > SHOWN_LINES) {
            title += ", of " + lines.size() + " lines";
            Set<String> shared = Set.copyOf(result(other).lines().toList());
            lines = lines.stream()
                    .filter(line -> !shared.contains(line))
                    .limit(SHOWN_LINES)
                    .toList();
        }
        return title + ":\n" + String.join("\n", lines).indent(4);
    }

    private String result(String version) throws IOException {
        return versions.result(version, "");
    }
}
