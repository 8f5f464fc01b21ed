package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DataFile;
import dev.hypha.JoinHandle;
import dev.hypha.spi.internal.Digest;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Repeats;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What holds in addition where each function gets a copy of its files.
abstract class CopiedFilesContract extends FilesContract {
    static List<Long> sizes() {
        return Repeats.last(List.of(100L, 17L << 20));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("large")
    void aFunctionChangesNeitherItsCallersFileNorThatOfALaterCall(long bytes) throws Exception {
        DataFile input = sparse("input", bytes);
        String digest = Digest.of(input.path());
        for (var harm : List.of(StudioCalls.retag(input), StudioCalls.delete(input), StudioCalls.overwrite(input))) {
            var _ = runtime().spawn(harm).outcome();
            for (var each : runtime().spawnEverywhere(StudioCalls.digest(input))) {
                assertEquals(digest, each.join());
            }
        }
        assertEquals(digest, Digest.of(input.path()));
    }

    @Test
    void aCallNeverSucceedsWithWhatAnotherHasWritten() throws Exception {
        DataFile input = sparse("input", 17 << 20);
        var reader = StudioCalls.digestAfter(gate(), input);
        List<JoinHandle<String>> readers = runtime().spawnEverywhere(reader);
        Await.until(() -> Studio.gate(gate()).folders.size() == readers.size());

        for (var writer : runtime().spawnEverywhere(StudioCalls.overwrite(input))) {
            assertFails(writer, "HYP-FILE-003", "input was changed");
        }
        Studio.gate(gate()).open.countDown();
        readers.forEach(each -> assertFails(each, "HYP-FILE-003"));
    }

    @Test
    void aWriteShowsAlsoIfAllCallsHaveMovedTheirLinks() throws Exception {
        DataFile input = sparse("input", 17 << 20);
        List<JoinHandle<Void>> calls = new ArrayList<>(runtime().spawnEverywhere(StudioCalls.stamp(gate(), input)));
        calls.addAll(runtime().spawnEverywhere(StudioCalls.stamp(gate(), input)));
        for (Studio.Gate each : List.of(Studio.gate(gate()), Studio.gate(gate() + "-moved"))) {
            Await.until(() -> each.folders.size() == calls.size());
            each.open.countDown();
        }
        calls.forEach(each -> assertFails(each, "HYP-FILE-003"));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void anArgumentOfOneCallIsNoLink(long bytes) throws Exception {
        assertEquals(
                1, runtime().spawn(StudioCalls.names(sparse("input", bytes))).join());
    }
}
