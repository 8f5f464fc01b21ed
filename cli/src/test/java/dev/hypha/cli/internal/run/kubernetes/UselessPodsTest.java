package dev.hypha.cli.internal.run.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.report.Messages;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UselessPodsTest {
    private final Kubectl kubectl = new Kubectl(Optional.empty(), Optional.empty());
    private final UselessPods useless =
            new UselessPods(new Messages(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8)), () -> 0);

    private int countWith(String phase, String finalizers) throws InterruptedException {
        String text = "{'metadata': {'name': 'one', 'finalizers': [%s]}, 'status': {'phase': '%s'}}"
                .formatted(finalizers, phase);
        return useless.countAndDelete(List.of(new Pod(Kubectl.parse(text.replace('\'', '"')), "worker")), kubectl);
    }

    @Test
    void aJobShrinksOnlyWhenItHasSeenTheEndOfAPodThatWasGivenBack() throws Exception {
        useless.addReleased("one");

        assertEquals(1, countWith("Running", "'batch.kubernetes.io/job-tracking'"));
        assertEquals(1, countWith("Succeeded", "'batch.kubernetes.io/job-tracking'"));
        assertEquals(0, countWith("Succeeded", ""));
    }
}
