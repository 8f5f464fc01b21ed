package dev.hypha.stream;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.TaskContext;
import dev.hypha.jobs.internal.JobCheck;
import dev.hypha.testkit.Probe;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Jobs whose program takes long to create.
@Timeout(180)
class SlowCheckTest {
    @TempDir
    Path folder;

    private final Probe probe = Probe.create();
    private final TestCluster cluster = TestCluster.start(1, ClusterTransport.TCP, 1, new ClusterSetup.None());
    private StreamSpec spec;

    static void hold(String name) {
        Probe probe = Probe.named(name);
        if (TaskContext.current().remaining().orElseThrow().compareTo(StreamCluster.PATIENCE) > 0) {
            probe.mark("has time");
        }
        probe.mark("held");
        try {
            probe.awaitOpen();
        } catch (InterruptedException e) {
            probe.mark("stopped");
            throw new IllegalStateException(e);
        }
    }

    @BeforeEach
    void connect() throws InterruptedException {
        cluster.awaitConnected();
        spec = StreamSpec.parse(TestParts.job(folder).replace("state: n", "held-by: '" + probe.name() + "'"));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aCheckHasMoreTimeThanAnAnswerOfTheMaster() throws InterruptedException {
        probe.open();

        assertEquals("views", StreamCluster.dryRun(cluster.client(), spec).name());
        assertEquals(1, probe.count("has time"));
    }

    @Test
    void anInterruptedClientStopsItsCheck() throws InterruptedException {
        FutureTask<StreamPreview> preview = new FutureTask<>(() -> StreamCluster.dryRun(cluster.client(), spec));
        Thread client = Thread.startVirtualThread(preview);
        probe.await("held", 1);

        client.interrupt();

        probe.await("stopped", 1);
        assertInstanceOf(
                InterruptedException.class,
                assertThrows(ExecutionException.class, preview::get).getCause());
    }

    @Test
    void aCheckThatTakesTooLongSaysThatTheJobHasNotStarted() {
        JobCheck quick = new JobCheck(Duration.ofSeconds(1), Duration.ofMillis(400));

        assertHas(
                assertThrows(
                        StreamException.class,
                        () -> StreamCluster.ask(
                                () -> quick.run(cluster.client(), StreamFunctionsCalls.check(spec.json(), "first")))),
                "HYP-STREAM-007 the job has not started, because no node has checked it within 1 s: ");
    }
}
