package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DataFile;
import dev.hypha.JoinScope;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.storage.s3.internal.BucketFixtures;
import dev.hypha.storage.s3.internal.Proxy;
import dev.hypha.storage.s3.internal.Server;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a worker does if its store fails, and what stays in the common bucket.
class StoreTroubleTest extends BucketFixture {
    private static final Path FIXTURES = Path.of("src/test/resources/files-3");

    private String upper(ClusterRuntime runtime, String text) throws Exception {
        return read(runtime.spawn(StudioCalls.upper(object("in/" + text, text))).join());
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "DENIED", "LOST_ANSWER"})
    void aRequestThatFailsOnceGetsANewAddress(Proxy.Fault fault) throws Exception {
        ClusterRuntime runtime = start();
        upper(runtime, "rum");
        Set<String> failed = ConcurrentHashMap.newKeySet();
        proxy.rule = request ->
                request.matches("\\w+" + SIGNED) && failed.add(request.substring(0, 3)) ? fault : Proxy.Fault.NONE;

        assertEquals("TEA", upper(runtime, "tea"));
        assertEquals(Set.of("GET", "PUT"), failed);
        assertEquals(0, travelledBytes());
    }

    @ParameterizedTest
    @EnumSource(names = {"DENIED", "LOST_ANSWER", "OTHER_REGION"})
    void aWorkerWithoutTheStoreGetsTheBytesThroughItsCallerAndDoesNotTryForEachFile(Proxy.Fault fault)
            throws Exception {
        proxy.rule = request -> request.matches("\\w+" + SIGNED) ? fault : Proxy.Fault.NONE;
        ClusterRuntime runtime = start();

        assertEquals("TEA", upper(runtime, "tea"));
        long tries = proxy.count("\\w+" + SIGNED);
        assertEquals("RUM", upper(runtime, "rum"));

        assertEquals(tries, proxy.count("\\w+" + SIGNED));
        assertEquals(12, travelledBytes());
    }

    @Test
    void aBrokenDownloadGoesOnWhereItHasEnded() throws Exception {
        ClusterRuntime runtime = start();
        upper(runtime, "rum");
        String text = IntStream.range(0, 200_000).mapToObj(Integer::toString).collect(Collectors.joining());
        DataFile input = object("in/long", text);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        proxy.rule = request -> request.matches("GET" + SIGNED) && isFirst.getAndSet(false)
                ? Proxy.Fault.BROKEN_BODY
                : Proxy.Fault.NONE;

        assertEquals(text, read(runtime.spawn(StudioCalls.same(input)).join()));
        assertEquals(2, proxy.count("GET .*/in/long.*"));
        assertEquals(0, travelledBytes());
    }

    @Test
    void theCallerWaitsForAStoreThatHasAnswered() throws Exception {
        DataFile result =
                start().spawn(StudioCalls.upper(object("in/a", "tea"))).join();
        AtomicInteger refusals = new AtomicInteger(8); // more than the SDK's own attempts
        proxy.rule = _ -> refusals.getAndDecrement() > 0 ? Proxy.Fault.UNAVAILABLE : Proxy.Fault.NONE;

        result.saveAs(top + "/out/a");

        assertEquals("TEA", output("a"));
    }

    @Test
    void resultsTravelIfTheCommonPrefixCannotBeWritten() throws Exception {
        proxy.rule = request -> request.startsWith("PUT") ? Proxy.Fault.DENIED : Proxy.Fault.NONE;

        assertEquals("TEA", upper(start(), "tea"));
        assertEquals(3, travelledBytes());
    }

    @Test
    void whatIsNotSavedGoesWithItsScopeOrItsRuntime() throws Exception {
        ClusterRuntime runtime = start();
        upper(runtime, "rum");
        try (JoinScope<DataFile> scope = runtime.scope()) {
            var _ = scope.spawn(StudioCalls.upper(object("in/a", "tea"))).join();
            assertEquals(3, keysBelow("tmp").size());
        }
        Await.value(() -> keysBelow("tmp"), keys -> keys.size() == 2);

        runtime.close();

        assertEquals(List.of(), keysBelow("tmp"));
    }

    @Test
    void theNextProgramDeletesOnlyWhatEndedOnesHaveLeft() throws Exception {
        upper(start(), "rum");
        String own = Server.text(top.resolve("tmp/"
                + keysBelow("tmp").stream()
                        .filter(key -> key.endsWith("/in-use"))
                        .findFirst()
                        .orElseThrow()));
        nodes.close();
        String running = leave(own);
        String elsewhere = leave(own.replaceFirst(" \\w+ \\d+ ", " ab 99999999 "));
        String ofLaterRelease = leave("2 ab 1 1\n");
        String killed = leave(own.replaceFirst("( \\w+) \\d+ ", "$1 99999999 "));
        leave(Files.readString(FIXTURES.resolve("in-use")));
        Server.store().begin(top.resolve("tmp/" + killed + "/large"));
        Set<String> kept = Set.of(running, elsewhere, ofLaterRelease);

        upper(start(), "tea");
        Await.value(this::prefixesOfResults, all -> all.size() == kept.size() + 1);
        nodes.close();

        assertEquals(kept, prefixesOfResults());
        assertEquals(List.of(), Server.uploads(top));
    }

    private String leave(String mark) throws IOException {
        String name = ".hypha-results-" + UUID.randomUUID();
        object("tmp/" + name + "/in-use", mark);
        object("tmp/" + name + "/result", "TEA");
        return name;
    }

    private Set<String> prefixesOfResults() throws IOException {
        return keysBelow("tmp").stream().map(key -> key.split("/", 2)[0]).collect(Collectors.toSet());
    }

    @Test
    void resultsThatWereRememberedInABucketOpen() throws Exception {
        Fixtures.unpack(FIXTURES.resolve("remembered.zip"), folder);
        BucketFixtures.upload(folder.resolve("kept"), top.resolve("kept"));

        try (JoinScope<DataFile> scope =
                start().<DataFile>scope().remember(top + "/kept").keepResults()) {
            assertEquals(
                    "TEA",
                    read(scope.spawn(StudioCalls.upper(object("in/a", "tea"))).join()));
            assertEquals(1, scope.remembered());
        }
    }
}
