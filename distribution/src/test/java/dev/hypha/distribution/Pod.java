package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The process of a worker, with its own loopback address and its volumes below `root`.
record Pod(String name, Workload workload, String address, Path root, Process process) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

    /// The status that a probe of the manifest gets, or 0 without an answer.
    int probe(String kind) throws InterruptedException {
        Yaml request = workload.container().at(kind + "Probe.httpGet");
        URI uri = URI.create("http://" + address + ":" + workload.port(request.text("port")) + request.text("path"));
        try {
            return HTTP.send(
                            HttpRequest.newBuilder(uri)
                                    .timeout(Duration.ofSeconds(30))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException e) {
            return 0;
        }
    }

    void awaitProbe(String kind, int status) throws Exception {
        await(() -> !process.isAlive() || probe(kind) == status);
        assertTrue(process.isAlive(), log());
    }

    /// Requires exit code 0 within the grace period.
    void awaitCleanExit() throws Exception {
        assertTrue(process.waitFor(workload.pod().number("terminationGracePeriodSeconds"), TimeUnit.SECONDS), log());
        assertEquals(0, process.exitValue(), log());
    }

    /// Writes two files beside the log. Only the first shows who waits for a class, and only the second shows virtual
    /// threads without a carrier.
    void dumpThreads() throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Files.writeString(
                root.resolve("threads"),
                Programs.attempt(jcmd, process.pid(), "Thread.print").output());
        var _ = Programs.attempt(jcmd, process.pid(), "Thread.dump_to_file", root.resolve("virtual-threads"));
    }

    Placement only() {
        return Placement.onNode(new NodeId(name));
    }

    String log() throws IOException {
        return Files.readString(root.resolve("log"));
    }
}
