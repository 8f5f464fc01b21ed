package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/// Two replicas of an application with a stream job.
@Timeout(180)
class StreamJobBeanTest {
    @TempDir
    Path folder;

    private final CheckpointStore store = new MemoryCheckpointStore();
    private final Queue<String> received = new ConcurrentLinkedQueue<>();

    private StreamJob job(String name) {
        return StreamJob.of((in, out) -> in.events("lines", String.class, TextLines.in(folder))
                        .map(String.class, line -> name + " " + Integer.parseInt(line))
                        .to(out.sink("out", _ -> results -> results.forEach(received::add))))
                .named("numbers")
                .workers(1)
                .atLeastOnce(store, Duration.ofMillis(100));
    }

    private ApplicationContextRunner replica(String name) {
        return Apps.bare()
                .withConfiguration(AutoConfigurations.of(StreamHealthAutoConfiguration.class))
                .withBean(StreamJobBean.class, () -> StreamJobBean.of(job(name)));
    }

    private static Health health(ApplicationContext replica) {
        return replica.getBean("hyphaStreamsHealthIndicator", HealthIndicator.class)
                .health();
    }

    private void add(String line) throws IOException {
        Files.writeString(folder.resolve(line + ".txt"), line + "\n");
    }

    @Test
    void twoJobsOfOneNameAreRefused() {
        replica("first")
                .withBean("views", StreamJobBean.class, () -> StreamJobBean.of(job("second")))
                .run(context -> assertHas(
                        String.valueOf(NestedExceptionUtils.getRootCause(context.getStartupFailure())),
                        "views",
                        "all have the name 'numbers'",
                        "StreamJob.named"));
    }

    @Test
    @Tag("large")
    void oneRunsItAndTheOtherGoesOnUntilTheJobFails() throws IOException {
        add("1");
        replica("first").run(first -> {
            Await.until(() -> received.size() == 1);
            replica("second").run(second -> {
                add("2");
                Await.until(() -> received.size() == 2);
                assertEquals(Status.UP, health(second).getStatus());
                assertEquals(Map.of("numbers", "standing by"), health(second).getDetails());

                first.close();
                add("3");
                Await.until(() -> received.size() == 3);
                assertEquals(List.of("first 1", "first 2", "second 3"), List.copyOf(received));

                add("four");
                Await.until(() -> health(second).getStatus().equals(Status.DOWN));
                assertHas(health(second).getDetails().toString(), "NumberFormatException");
            });
        });
    }
}
