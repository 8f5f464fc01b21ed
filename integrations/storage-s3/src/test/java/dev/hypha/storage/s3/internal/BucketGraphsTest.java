package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobFile;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.internal.Proxy.Fault;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Timeout(300)
class BucketGraphsTest {
    private static TestCluster cluster;
    private final ObjectPath top = Server.newPrefix();

    @TempDir
    Path folder;

    private Proxy proxy;

    @BeforeEach
    void connect() throws IOException {
        proxy = new Proxy();
    }

    @AfterEach
    void disconnect() throws IOException {
        if (proxy != null) {
            proxy.close();
        }
    }

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(2, ClusterTransport.TCP, 1, (_, _) -> {});
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void rank(Object source, Object sink, int partitions, String more) throws InterruptedException {
        var _ = GraphCluster.submit(cluster.client(), JobFile.parse("""
                name: ranks
                source: {type: edges, path: '%s'}
                algorithm: {name: pagerank, iterations: 5}
                sink: {type: files, path: '%s'}
                execution: {workers: 2, partitions: %d}
                """.formatted(source, sink, partitions) + more))
                .join();
    }

    private String failure() {
        return assertThrows(GraphException.class, () -> rank(top + "/edges", top + "/ranks", 2, ""))
                .getMessage();
    }

    @Test
    void pageRankEqualsThatOfFilesAndDownloadsOnce() throws Exception {
        Random random = new Random(1);
        List<String> edges = Copying.put(
                top.resolve("edges"),
                Stream.generate(() -> random.nextInt(500) + " " + random.nextInt(500))
                        .limit(5_000)
                        .toList());
        rank(Files.write(folder.resolve("edges"), edges), folder.resolve("ranks"), 2, "");
        for (int partitions : List.of(4, 2)) {
            rank(
                    top + "/edges",
                    top + "/ranks",
                    partitions,
                    "checkpoint: {every: 2, store: s3, path: '" + top + "/checkpoints'}");
        }

        ObjectPath ranks = top.resolve("ranks");
        assertEquals(
                List.of(".staging/owner", "_SUCCESS", "part-00000", "part-00001"),
                Server.store().list(ranks).stream()
                        .map(each -> ranks.relativize(each.path()))
                        .toList());
        for (String part : List.of("part-00000", "part-00001")) {
            assertEquals(Files.readString(folder.resolve("ranks").resolve(part)), Server.text(ranks.resolve(part)));
        }
        assertEquals(1, proxy.count("GET /hypha/.*/edges"));
    }

    @Test
    void aPrefixOrFolderOfPartsIsOneGraph() throws Exception {
        Path parts = Files.createDirectory(folder.resolve("parts"));
        for (var each : Map.of(
                        "part-0",
                        "source,target\n1,2\n2,3",
                        "part-1",
                        "target,source\n1,3\n1,4\n",
                        "part-2",
                        "",
                        "part-3._COPYING_",
                        "7,8\n",
                        "_SUCCESS",
                        "{}")
                .entrySet()) {
            Server.put(top.resolve("parts/" + each.getKey()), each.getValue());
            Files.writeString(parts.resolve(each.getKey()), each.getValue());
        }
        rank(Files.writeString(folder.resolve("edges"), "1 2\n2 3\n3 1\n4 1\n"), top + "/expected", 2, "");
        for (Object source : List.of(parts, parts + "/part-*", top + "/parts")) {
            rank(source, top + "/ranks", 2, "");
            assertEquals(Server.lines(top.resolve("expected")), Server.lines(top.resolve("ranks")));
        }
    }

    @Test
    void textIdsAndQueriesReadObjectsAndLeaveResultsOut() throws Exception {
        Server.put(top.resolve("links/day-1.csv"), "source,target\nann,bo\ncy,di\n");
        String files = "{type: edges, ids: text, path: '" + top + "/links'}";
        String query = "{type: query, ids: text, query: from links, tables: {links: '" + top + "/links/day-*'}}";

        for (String source : List.of(files, files, query)) { // the second finds the results of the first
            var _ = GraphCluster.submit(cluster.client(), JobFile.parse("""
                            name: parts
                            source: %s
                            algorithm: wcc
                            sink: {type: files, path: '%s/links/parts'}
                            execution: {workers: 1, partitions: 1}
                            """.formatted(source, top)))
                    .join();

            assertEquals(
                    "id,value\n\"ann\",ann\n\"bo\",ann\n\"cy\",cy\n\"di\",cy\n",
                    Server.text(top.resolve("links/parts/part-00000")));
        }
    }

    @Test
    void messagesNameObjectsAndThoseOfOthersStay() throws IOException {
        assertHas(failure(), "cannot start", "there is no object " + top + "/edges");
        Server.put(top.resolve("edges"), "1 2\n2 x\n");
        Server.put(top.resolve("ranks/part-00000"), "of Spark");
        assertHas(failure(), "cannot start", "was not written by a graph job");
        Server.put(top.resolve("ranks/.staging/owner"), "1 1 a-job-of-format-1");
        assertHas(failure(), "line 2 of " + top + "/edges");
    }

    @Test
    void anObjectThatIsReplacedAfterTheSubmissionEndsTheJob() throws Exception {
        Server.put(top.resolve("edges"), "1 2\n");
        CompletableFuture<Fault> replaced = new CompletableFuture<>();
        proxy.rule = _ -> proxy.count("HEAD .*/edges") > 1 ? replaced.join() : Fault.NONE;
        FutureTask<String> failure = new FutureTask<>(this::failure);
        Thread.startVirtualThread(failure);
        Await.until(() -> proxy.count("HEAD .*/edges") > 1);
        Server.put(top.resolve("edges"), "1 3\n");
        replaced.complete(Fault.NONE);
        assertHas(failure.get(), "HYP-BUCKET-003");
    }
}
