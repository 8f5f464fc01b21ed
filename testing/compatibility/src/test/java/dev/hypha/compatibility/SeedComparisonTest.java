package dev.hypha.compatibility;

import static dev.hypha.compatibility.SeedInput.Trait.CHOSEN_PARTITIONS;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.compatibility.SeedInput.Trait;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// An entry of `seed-differences.yaml` accepts only what it names, and the manual describes that.
class SeedComparisonTest {
    private static final Set<Trait> COVERED = Set.of(CHOSEN_PARTITIONS);

    @Test
    void eachEntryIsOfAComparedReleaseAndHasItsRowInTheManual() throws IOException {
        String manual = ReleaseNotes.read();
        List<String> releases =
                ReleasedState.lastTwo().stream().map(ReleasedState::name).toList();
        for (AcceptedDifference entry : AcceptedDifference.listed()) {
            assertTrue(
                    releases.contains(entry.release()),
                    "only " + releases + " are compared; remove the entries of " + entry.release());
            assertTrue(
                    manual.lines().anyMatch(line -> line.startsWith("| ") && line.contains(entry.upgrading())),
                    "no row of docs/releases.md or docs/releases/ has '" + entry.upgrading() + "'");
        }
    }

    @Test
    void aResultMustEqualThoseOfBothReleases() throws IOException {
        assertEquals(List.of(), unaccepted(COVERED, Map.of("old", "1", "new", "1", "today", "1")));
        assertEquals(List.of("old"), unaccepted(COVERED, Map.of("old", "1", "new", "2", "today", "2")));
        assertEquals(List.of("new"), unaccepted(COVERED, Map.of("old", "1", "new", "2", "today", "1")));
    }

    @Test
    void anEntryWithoutOptionsAcceptsOnlyTheResultOfTheOtherReleaseForItsInputs() throws IOException {
        Map<String, String> mended = Map.of("old", "1", "new", "2", "today", "1");

        assertEquals(List.of(), unaccepted(COVERED, mended, ""));
        assertEquals(List.of("new"), unaccepted(Set.of(), mended, ""));
        assertEquals(List.of("old"), unaccepted(COVERED, Map.of("old", "1", "new", "2", "today", "2"), ""));
        assertEquals(List.of("old", "new"), unaccepted(COVERED, Map.of("old", "1", "new", "2", "today", "3"), ""));
    }

    @Test
    void anEntryWithARefusalAcceptsNoOtherResultOfItsRelease() throws IOException {
        String entry = "refusal: HYP-SQL-001";

        assertEquals(
                List.of(), unaccepted(COVERED, Map.of("old", "1", "new", "refused: HYP-SQL-001", "today", "1"), entry));
        assertEquals(List.of("new"), unaccepted(COVERED, Map.of("old", "1", "new", "2", "today", "1"), entry));
    }

    @Test
    void theOptionsOfOneOrAllEntriesMustMakeTheResultsEqual() throws IOException {
        Map<String, String> results = Map.of(
                "old", "1", "new", "2", "today", "1", "today a", "2", "today b", "3", "new c", "1", "new d", "3");

        assertEquals(List.of(), unaccepted(COVERED, results, "todayWith: a"));
        assertEquals(List.of("new"), unaccepted(COVERED, results, "todayWith: b"));
        assertEquals(List.of(), unaccepted(COVERED, results, "releaseWith: c"));
        assertEquals(List.of("new"), unaccepted(COVERED, results, "releaseWith: d"));
        assertEquals(List.of(), unaccepted(COVERED, results, "todayWith: b", "releaseWith: d"));
    }

    @Test
    void anEntryForAllInputsIsRefused() {
        String entry = "[{release: new, upgrading: words, traits: [], example: {kind: TABLES, seed: 1}}]";

        assertHas(
                assertThrows(IllegalArgumentException.class, () -> AcceptedDifference.parse(entry))
                        .getMessage(),
                "'traits'");
    }

    /// The releases whose difference is a problem.
    ///
    /// @param results by the version and its options
    /// @param entries the further keys of each entry of the release `new`
    private static List<String> unaccepted(Set<Trait> traits, Map<String, String> results, String... entries)
            throws IOException {
        String yaml = Stream.of(entries)
                .map(keys ->
                        "- {release: new, upgrading: words, traits: [CHOSEN_PARTITIONS], example: {kind: TABLES, seed: 1}, "
                                + keys + "}\n")
                .collect(Collectors.joining());
        return new SeedComparison(
                        traits,
                        List.of("old", "new"),
                        (version, options) -> Objects.requireNonNull(results.get((version + " " + options).strip())))
                .differences(AcceptedDifference.parse(yaml)).stream()
                        .filter(each -> each.entries().isEmpty())
                        .map(SeedComparison.Difference::release)
                        .toList();
    }
}
