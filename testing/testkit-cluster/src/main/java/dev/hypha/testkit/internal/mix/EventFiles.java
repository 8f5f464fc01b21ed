package dev.hypha.testkit.internal.mix;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// A folder through which worker processes pass their events to the JVM that checks them. Each process has a file,
/// which
/// remains if it is killed. Any thread may write, and one may read.
public final class EventFiles implements MixHost {
    /// The environment variable that gives a worker the folder.
    public static final String VARIABLE = "MIX_EVENTS";

    private final Path folder;
    private final Map<Path, Long> bytesRead = new HashMap<>();

    /// Uses a folder that exists.
    public EventFiles(Path folder) {
        this.folder = folder;
    }

    /// Writes with one system call, so that lines do not mix, and to a stream, as an interrupt would close a channel.
    @Override
    public void record(long seed, CallEvent event) {
        Path file = folder.resolve(ProcessHandle.current().pid() + ".ledger");
        try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write((seed + " " + event.line() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger " + file + " cannot be written", e);
        }
    }

    /// Passes on the events that were written since the last call.
    public void readInto(MixHost target) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                newLines(file)
                        .lines()
                        .map(line -> line.split(" ", 2))
                        .forEach(parts -> target.record(Long.parseLong(parts[0]), CallEvent.parse(parts[1])));
            }
        }
    }

    private String newLines(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(bytesRead.getOrDefault(file, 0L));
            byte[] bytes = in.readAllBytes();
            int whole = bytes.length;
            while (whole > 0 && bytes[whole - 1] != '\n') {
                whole--;
            }
            bytesRead.merge(file, (long) whole, Long::sum);
            return new String(bytes, 0, whole, StandardCharsets.UTF_8);
        }
    }
}
