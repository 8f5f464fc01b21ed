package dev.hypha.compatibility;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Drawn programs do under `hypha run` what they do with the last two releases. Unlike those of [ReleasedSeedsTest],
/// these seeds run again after a change of a command.
@Tag("process")
@Tag("trial")
class ReleasedRunsTest {
    @Test
    void releasesAgreeOnRuns() throws Exception {
        ClassPath.useCommands();
        try (SeedSeries series = new SeedSeries(ReleasedRunsTest.class, "run-seeds", Map::of)) {
            series.compare(SeedKind.RUNS);
        }
    }
}
