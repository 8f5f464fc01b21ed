package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.compatibility.ResultsComparison.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The programs and inputs of the [Corpus] give the results that they gave with each release.
@Timeout(600)
@Tag("process")
class ReleasedResultsTest {
    private static final String CORRECTED =
            "[{cases: [Sums.*], releases: [first], corrected: it was wrong, warns: look out, today: '2'}]";
    private static final String DESCRIBED = "[{cases: [Sums.all], releases: [first], upgrading: sums are larger}]";

    @Test
    void eachCaseGivesTheResultOfEachReleaseOrAListedOne() throws Exception {
        List<Release> releases = new ArrayList<>();
        for (ReleasedState each : ReleasedState.all()) {
            releases.add(new Release(each.name(), Corpus.programsOf(each), Corpus.recordedBy(each)));
        }

        List<String> problems = new ResultsComparison(
                        Corpus.today(),
                        releases,
                        KnownDifference.parse(Files.readString(Corpus.FOLDER.resolve("differences.yaml"))),
                        ReleaseNotes.read(),
                        Files.readString(Path.of("target/today.log")))
                .problems();

        assertTrue(
                problems.isEmpty(),
                () -> "testing/compatibility/target/today.log has the messages\n" + String.join("\n", problems));
    }

    @Test
    void aDifferencePassesOnlyWithTheListedResult() {
        assertEquals("", problems(sum("1"), "[]", ""));
        assertEquals("Sums.all differs", problems(sum("2"), "[]", ""));
        assertEquals("", problems(sum("2"), CORRECTED, ""));
        assertEquals("Sums.all differs", problems(sum("3"), CORRECTED, ""));
        assertEquals(
                "the log lacks 'look up', which warns of [Sums.*]",
                problems(sum("2"), CORRECTED.replace("out", "up"), ""));
        assertEquals("Sums.* does not differ from first", problems(sum("1"), CORRECTED, ""));
    }

    @Test
    void theResultOfAnotherReleasePassesIfTheManualHasTheDifference() {
        Release second = new Release("second", List.of("Sums"), sum("2"));

        assertEquals("", problems(sum("2"), DESCRIBED, "All sums are\nlarger.", second));
        assertEquals("Sums.all differs", problems(sum("2"), DESCRIBED, "All sums are larger."));
        assertEquals(
                "docs/releases.md lacks 'sums are larger', which describes [Sums.all]",
                problems(sum("2"), DESCRIBED, "", second));
    }

    @Test
    void aCaseMustBeRecordedAndStayAsItWas() {
        Results today = sum("1");
        today.put("Later.all", Results.NO_INPUT, "1");
        today.put("Sums.all", "edited", "1");
        today.put("Sums.more", Results.NO_INPUT, "1");

        assertEquals(
                "Sums.all has changed or is gone since first ran it\nSums.more has no result of first",
                problems(today, "[]", ""));
    }

    private static Results sum(String result) {
        Results results = new Results(new TreeMap<>());
        results.put("Sums.all", Results.NO_INPUT, result);
        return results;
    }

    /// Compares with a release whose sum was 1, and leaves the remedies out.
    private static String problems(Results today, String known, String upgrading, Release... more) {
        List<Release> releases = new ArrayList<>(List.of(more));
        releases.add(new Release("first", List.of("Sums"), sum("1")));
        return new ResultsComparison(today, releases, KnownDifference.parse(known), upgrading, "WARN look out")
                .problems().stream().map(each -> each.split(";", 2)[0]).collect(Collectors.joining("\n"));
    }
}
