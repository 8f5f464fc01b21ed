package dev.hypha.stream.jdbc;

import static dev.hypha.stream.Bags.assertSameBag;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.connect.Generator;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Connections that drop during COMMIT. `-Dhypha.trial=true` runs the full length.
@Tag("trial")
@Tag("process")
class PostgresTrialTest {
    @Test
    @Timeout(600)
    void postgresDroppedCommit() throws Exception {
        int cuts = Trial.size(3, 60);
        ViewsTable.reset();
        Generator<View> views = Generator.of(PostgresTrialTest::view).perSecond(1000);
        try (var proxy = new CommitCutter();
                var store = new MemoryCheckpointStore();
                RunningStream job = StreamJob.of(
                                (in, out) -> in.events("in", View.class, views).to(out.sink("out")))
                        .sink("out", PostgresSink.into(proxy.database(), "views"))
                        .workers(2)
                        .exactlyOnce(store, Duration.ofMillis(50))
                        .start()) {
            for (int cut = 0; cut < cuts; cut++) {
                job.resume();
                proxy.planned.add(List.of(CommitCutter.Cut.values()).get(cut % 3));
                int before = cut;
                Await.until(() ->
                        proxy.done.size() > before || job.progress().phase().isEnd());
                job.pause();
            }
            assertEquals(cuts, proxy.done.size());
            assertSameBag(
                    LongStream.range(0, job.progress().events())
                            .mapToObj(PostgresTrialTest::view)
                            .toList(),
                    ViewsTable.views(),
                    "");
        }
    }

    private static View view(long number) {
        return View.of(CommitCutter.PAGE, number, number);
    }
}
