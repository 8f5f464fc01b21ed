package dev.hypha.build.extension;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What earlier runs of the gate have found, in a file of properties for each of the [Keys]. All checkouts of a user
/// share it. Whatever cannot be read or written only runs again, and never fails a build. Thread safe.
final class GateRecord {
    private static final Logger LOG = LoggerFactory.getLogger(GateRecord.class);
    private static final String FORMAT = "gate-1";
    private static final Pattern OWN_FILE = Pattern.compile("\\p{XDigit}{64}(\\d+\\.tmp)?");
    private static final Duration UNUSED_MAX = Duration.ofDays(30);

    private final Path folder;
    private volatile boolean hasWarned;

    /// Opens the record below Hypha's cache.
    GateRecord(Path cache) {
        folder = cache.resolve(FORMAT);
    }

    /// The values of a key, or none.
    Map<String, String> read(String key) {
        Map<String, String> values = new TreeMap<>();
        Path file = folder.resolve(key);
        try (Reader in = Files.newBufferedReader(file)) {
            Properties stored = new Properties();
            stored.load(in);
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            stored.stringPropertyNames().forEach(name -> values.put(name, stored.getProperty(name)));
        } catch (NoSuchFileException e) {
            // Nothing has run with this key.
        } catch (IOException | IllegalArgumentException e) {
            warn(e);
        }
        return values;
    }

    /// Replaces the values of a key.
    void write(String key, Map<String, String> values) {
        try {
            Path draft = Files.createTempFile(Files.createDirectories(folder), key, ".tmp");
            try (Writer out = Files.newBufferedWriter(draft)) {
                Properties stored = new Properties();
                stored.putAll(values);
                stored.store(out, null);
            }
            Files.move(draft, folder.resolve(key), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            warn(e);
        }
    }

    boolean hasPassed(String key) {
        return read(key).containsKey("passed");
    }

    void passed(String key) {
        write(key, Map.of("passed", "true"));
    }

    /// Deletes what no run has used for a month.
    void prune() {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                if (OWN_FILE.matcher(String.valueOf(file.getFileName())).matches()
                        && file.toFile().lastModified()
                                < Instant.now().minus(UNUSED_MAX).toEpochMilli()) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(Exception e) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "The record in {} cannot be used, so tests may run again; XDG_CACHE_HOME moves it: {}",
                    folder,
                    e.toString());
        }
    }
}
