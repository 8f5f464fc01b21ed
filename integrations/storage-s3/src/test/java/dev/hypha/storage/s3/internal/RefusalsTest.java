package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.internal.Proxy.Fault;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.TextLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What cannot work is refused before a job starts.
@Tag("process")
@Timeout(300)
class RefusalsTest {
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

    private static void assertRefused(ObjectPath path, String remedy) {
        CheckpointException ofStore = assertThrows(
                CheckpointException.class, () -> CheckpointStores.open("s3", Map.of("path", path.toString())));
        assertEquals(CheckpointException.Kind.CONFIGURATION, ofStore.kind(), ofStore::getMessage);
        for (Throwable refusal : List.of(ofStore, assertThrows(StreamException.class, Copying.spec(path)::dryRun))) {
            assertHas(refusal.getMessage(), "HYP-BUCKET-002", remedy);
            Stream.iterate(refusal, Objects::nonNull, Throwable::getCause)
                    .forEach(each -> assertFalse(each.toString().matches("(?s).*(hidden|dummy-).*"), each::toString));
        }
    }

    @Test
    void aStoreThatIgnoresConditions() throws IOException {
        proxy.rule = _ -> Fault.IGNORED_CONDITION;
        assertRefused(top, "conditional writes");
        assertEquals(List.of(), Server.store().list(top));
    }

    @Test
    void aMissingBucket() {
        assertRefused(new ObjectPath("absent", "a"), "create the bucket absent");
    }

    @Test
    void anotherRegion() {
        proxy.rule = _ -> Fault.OTHER_REGION;
        assertRefused(top, "set it to eu-north-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dummy-id", "dummy-secret"})
    void wrongKeysUntilTheirFileChanges(String part) throws IOException {
        String right = Files.readString(Path.of(Server.settings().get("keys-file")));
        Path keys = Files.writeString(folder.resolve("keys"), right.replace(part, "hidden"));
        proxy.use("keys-file", keys.toString());
        assertRefused(top, "the keys in " + keys);
        for (String content : List.of(right, "half writ")) {
            Files.writeString(keys, content);
            assertEquals("copy", Copying.spec(top).dryRun().name());
        }
    }

    @Test
    void aJobThatWouldReadItsOwnResults() {
        StreamJob job = StreamJob.of(new Copying())
                .source("in", TextLines.inBucket(top.toString()))
                .sink("out", FileSink.intoBucket(top + "/out"));
        assertHas(assertThrows(StreamException.class, job::dryRun).getMessage(), "reads the results", top + "/out");
    }

    @Test
    void aMissingPermissionInTheWordsOfTheStore() {
        proxy.rule = request -> request.startsWith("PUT") ? Fault.DENIED : Fault.NONE;
        assertRefused(top, "(*** may not perform: kms:GenerateDataKey, request R17)");
    }
}
