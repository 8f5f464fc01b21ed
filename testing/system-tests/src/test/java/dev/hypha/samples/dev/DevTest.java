package dev.hypha.samples.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// How `hypha dev` starts and ends.
@Timeout(300)
@ExtendWith(SampleJvms.class)
@Tag("long")
class DevTest {
    @Test
    void twoRunSideBySideAndLeaveNothingHoweverTheyEnd(@TempDir Path temporary) throws Exception {
        List<ProcessHandle> workers = new ArrayList<>();
        try (DevProcess killed = DevProcess.start(temporary, "--nodes", "2");
                DevProcess stopped = DevProcess.start(temporary, "--nodes", "1", "--url", "https://hub.test/dev")) {
            stopped.jvm().await("https://hub.test/dev/#" + stopped.address().getFragment());
            var _ = new Curl(stopped.address()).unchecked(200, "GET", "/session", "-H", "Host: hub.test");
            for (DevProcess each : List.of(killed, stopped)) {
                Curl curl = new Curl(each.address());
                List<ProcessHandle> own = each.jvm().process().children().toList();
                assertEquals(
                        own.size(),
                        curl.await("/overview", it -> it.get("tasksEnded").asInt() > 0)
                                .get("nodes")
                                .asInt());
                curl.post(
                        "/jobs",
                        "--data-binary",
                        curl.get("/dev").get("job").asText().replace("scale: 17", "scale: 8"));
                curl.await("/streams?name=shop-traffic", it -> it.get("total").asInt() == 1);
                workers.addAll(own);
            }
            assertEquals(2, files(temporary).size());

            stopped.jvm().process().children().forEach(ProcessHandle::destroyForcibly);
            stopped.jvm().await("worker-1 has ended with exit code 137");
            killed.jvm().kill();
        }

        // A process that has ended has no command, even if nobody has collected its exit code yet.
        Await.until(
                () -> workers.stream().noneMatch(each -> each.info().command().isPresent()));
        assertEquals(List.of(), files(temporary));
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
