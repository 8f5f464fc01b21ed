package dev.hypha.samples.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.samples.Samples;
import dev.hypha.samples.workers.Program;
import dev.hypha.stream.StreamSimulation;
import dev.hypha.system.SampleJvms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(300)
@ExtendWith(SampleJvms.class)
@Tag("process")
class StreamSamplesTest {
    @Test
    @Tag("long")
    void theCountsSurviveTwoKills() throws Exception {
        Process sample = new ProcessBuilder(Program.of(Samples.class).command("stream"))
                .redirectErrorStream(true)
                .start();
        String printed = sample.inputReader().readAllAsString();
        assertEquals(0, sample.waitFor(), printed);
        assertEquals(2, printed.lines().filter(line -> line.contains("kill -9")).count(), printed);
        assertTrue(printed.contains("3400 counts by a plain loop: 0 missing, 0 wrong, 0 repeated"), printed);
    }

    @Test
    void theComponentsAfterEachWindowAreThoseOfAllEdgesSoFar() {
        Map<Long, Set<Long>> groups = new HashMap<>();
        List<Components.Summary> expected = new ArrayList<>();
        try (var job = StreamSimulation.of(new Components(Optional.empty(), 1), 1)) {
            for (int number = 0; number < 5000; number++) {
                Components.Edge edge = Components.meeting(number);
                job.send("edges", edge);
                Set<Long> joined = new HashSet<>(groups.getOrDefault(edge.from(), Set.of(edge.from())));
                joined.addAll(groups.getOrDefault(edge.to(), Set.of(edge.to())));
                joined.forEach(vertex -> groups.put(vertex, joined));
                if (number % 1000 == 999) {
                    expected.add(new Components.Summary(
                            Components.meeting(number + 1).at(),
                            groups.size(),
                            new HashSet<>(groups.values()).size(),
                            groups.values().stream().mapToInt(Set::size).max().orElseThrow()));
                    job.loseWorker();
                }
            }
            job.finish();
            assertEquals(expected, job.received("components"));
        }
    }
}
