package dev.hypha.cli.internal.run.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.report.Messages;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UselessPodsTest {
    private final Kubectl kubectl = new Kubectl(Optional.empty(), Optional.empty());
    private final AtomicLong nanos = new AtomicLong();
    private final UselessPods useless =
            new UselessPods(new Messages(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8)), nanos::get);

    private int countWith(String phase, String finalizers) throws InterruptedException {
        String text = "{'metadata': {'name': 'one', 'finalizers': [%s]}, 'status': {'phase': '%s'}}"
                .formatted(finalizers, phase);
        return count(text);
    }

    private int count(String pod) throws InterruptedException {
        return useless.countAndDelete(List.of(new Pod(Kubectl.parse(pod.replace('\'', '"')), "worker")), kubectl);
    }

    /// A pod on a dead node stays `Terminating`, and its Job would wait for it.
    @Test
    void aJobMakesUpForAPodThatOutlastsItsGrace() throws Exception {
        String pod = "{'metadata': {'name': 'one', 'deletionTimestamp': '%s'}, 'status': {'phase': 'Running'}}";
        String inGrace = pod.formatted("2999-01-01T00:00:00Z");
        String overdue = pod.formatted("2001-01-01T00:00:00Z");

        assertEquals(0, count(inGrace));
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertEquals(0, count(inGrace));
        assertEquals(0, count(overdue));
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertEquals(1, count(overdue));
    }

    @Test
    void aJobShrinksOnlyWhenItHasSeenTheEndOfAPodThatWasGivenBack() throws Exception {
        useless.addReleased("one");

        assertEquals(1, countWith("Running", "'batch.kubernetes.io/job-tracking'"));
        assertEquals(1, countWith("Succeeded", "'batch.kubernetes.io/job-tracking'"));
        assertEquals(0, countWith("Succeeded", ""));
    }
}
