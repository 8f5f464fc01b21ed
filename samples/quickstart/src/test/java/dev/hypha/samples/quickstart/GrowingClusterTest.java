package dev.hypha.samples.quickstart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.samples.quickstart.ShardCounter.ShardCount;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `./hypha quickstart --grow`.
@Timeout(300)
@Tag("process")
class GrowingClusterTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    @Test
    void workersThatJoinTakeAShareOfTheBatch(@TempDir Path folder) throws Exception {
        Path text = Files.writeString(folder.resolve("text.txt"), "tea for two and two for tea\n".repeat(5000));
        // The batch is sized by what the first worker can do, so one processor keeps it small.
        String ofWorkers = String.join("\n", JvmCommand.LEAN) + "\n-XX:ActiveProcessorCount=1";
        try (ChildJvm quickstart = JvmCommand.of(Quickstart.class, "--grow", "--input", text.toString())
                .options("-Dhypha.samples.options=" + ofWorkers)
                .start()) {
            String said = quickstart.endsWith(0);
            assertEquals(
                    3,
                    said.lines()
                            .filter(line -> line.matches("Share: +worker-. ran [1-9].*"))
                            .count(),
                    said);
            assertTrue(said.contains("Equal: "), said);
        }
    }

    @Test
    void aWrongCountIsReported(@TempDir Path folder) throws Exception {
        Corpus tea = Corpus.of(Files.writeString(folder.resolve("tea"), "tea"), "*");
        WordTally tally = new WordTally();
        tally.add(new ShardCount(0, "worker-1", 1, Map.of("tea", 2L)));

        assertFalse(GrowingCluster.check(out, new RepeatedText(tea.shards(3), 3), tally));
        assertTrue(printed.toString(UTF_8).contains("tea: workers 2, single thread 3"), printed.toString(UTF_8));
    }

    @Test
    void anOptionThatWouldHaveNoEffectIsRefused() throws InterruptedException {
        assertEquals(2, Quickstart.run(out, "--nodes", "5", "--grow"));
        assertTrue(printed.toString(UTF_8).contains("not '--nodes'"), printed.toString(UTF_8));
    }
}
