package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointCoordinator;
import dev.hypha.checkpoint.CheckpointCoordinator.Round;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Checkpoints that a released version of Hypha has stored. They are the same in each kind of store. Every later
/// version must be able to read all of them and continue from them.
///
/// The scope `graph/job-7` had three checkpoints, of which two were kept. Each has two partitions: a text, and zeros
/// between two other bytes. Another scope has one empty piece.
public final class ReleasedCheckpoints {
    private static final String SCOPE = "graph/job-7";
    private static final CheckpointKey EMPTY = new CheckpointKey("other.scope/A_b-1", 12_345_678_901L, "empty");

    private ReleasedCheckpoints() {}

    /// Unpacks the files that a released version has written to a directory.
    ///
    /// @param test a class in the module that contains the archive
    /// @param archive its name in the test resources
    /// @param directory the target directory
    /// @throws IOException if that fails
    public static void unpack(Class<?> test, String archive, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(resource(test, archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(Objects.requireNonNull(file.getParent()));
                    Files.copy(zip, file);
                }
            }
        }
    }

    /// The rows that a released version has written to a server, exported as text separated by tabs.
    ///
    /// @param test a class in the module that contains the text
    /// @param text its name in the test resources
    /// @return the columns of each row
    /// @throws IOException if it cannot be read
    public static List<List<String>> rows(Class<?> test, String text) throws IOException {
        try (InputStream in = resource(test, text)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> List.of(line.split("\t", -1)))
                    .toList();
        }
    }

    private static InputStream resource(Class<?> test, String name) {
        return Objects.requireNonNull(test.getResourceAsStream("/released/" + name), name);
    }

    /// Checks that all data is there, and that another checkpoint can be added.
    ///
    /// @param store the store, opened with this data
    /// @param length the length of the second partition, in bytes
    public static void assertWhole(CheckpointStore store, int length) {
        assertEquals(List.of(SCOPE, EMPTY.scope()), store.scopes(""));
        assertEquals(Optional.of(ByteBuffer.allocate(0)), store.load(EMPTY));
        CheckpointCatalog catalog = new CheckpointCatalog(store, SCOPE);
        List<Manifest> complete = catalog.complete();
        assertEquals(List.of(2L, 1L), complete.stream().map(Manifest::number).toList());
        for (Manifest manifest : complete) {
            int step = (int) manifest.number() + 1;
            assertEquals(step * 10L, manifest.iteration());
            assertEquals(Instant.parse("2026-11-22T12:34:56.789Z"), manifest.created());
            assertEquals(Map.of("algorithm", "pagerank", "größe", "ÄÖ = €"), manifest.properties());
            byte[] large = new byte[length];
            large[0] = (byte) step;
            large[length - 1] = 7;
            assertArrayEquals(("superstep " + step).getBytes(StandardCharsets.UTF_8), read(catalog, manifest, 0));
            assertArrayEquals(large, read(catalog, manifest, 1));
        }
        CheckpointCoordinator coordinator = new CheckpointCoordinator(catalog, 2, InstantSource.system());
        Round round = coordinator.begin(40, Set.of(0), Map.of());
        assertEquals(
                CheckpointCoordinator.State.COMMITTED,
                round.acknowledge(catalog.write(round.number(), 0, out -> out.write(1))));
        assertEquals(
                List.of(40L, 30L),
                catalog.complete().stream().map(Manifest::iteration).toList());
    }

    private static byte[] read(CheckpointCatalog catalog, Manifest manifest, int partition) {
        try (InputStream in = catalog.read(manifest.number(), manifest.pieces().get(partition))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
