package dev.hypha.blobs;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.CallFailedException;
import dev.hypha.DataFile;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/// Makes and reads the files of a test.
abstract class FileFixture {
    /// For how many waiting calls a node fetches large files.
    static final int AHEAD = Math.max(2, Runtime.getRuntime().availableProcessors());

    @TempDir
    Path folder;

    DataFile text(String name, String content) {
        try {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            return DataFile.of(Files.writeString(file, content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its name, and zeros that take no room.
    DataFile sparse(String name, long bytes) {
        DataFile made = text(name, name);
        try (RandomAccessFile file = new RandomAccessFile(made.path().toFile(), "rw")) {
            file.setLength(bytes);
            return made;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String gate() {
        return folder.toString();
    }

    static String read(DataFile file) throws IOException {
        return Files.readString(file.path());
    }

    static List<String> namesIn(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.skip(1)
                    .map(each -> top.relativize(each).toString())
                    .sorted()
                    .toList();
        }
    }

    static Failure assertFails(JoinHandle<?> call, String code, String... parts) {
        Failure failure = assertThrows(CallFailedException.class, call::join).failure();
        assertEquals(code, failure.code(), failure.message());
        assertHas(failure.message(), parts);
        return failure;
    }
}
