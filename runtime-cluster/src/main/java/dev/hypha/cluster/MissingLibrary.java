package dev.hypha.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Library;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Stands in for one of Hypha's libraries whose jar is not on the class path, so that programs with and without it can
/// share a configuration. Its values are only checked by their kinds. A worker that would have to start the library
/// refuses to start, and names the jar.
record MissingLibrary(String section, List<DeclaredKey> keys) implements Library {
    /// Generated from the libraries. A line has a key, its kind and its default, separated by a blank each.
    private static final String FILE = "library-keys.txt";

    static final List<MissingLibrary> ALL = read();

    private static List<MissingLibrary> read() {
        Map<String, List<DeclaredKey>> bySection = new TreeMap<>();
        try (InputStream in = Objects.requireNonNull(MissingLibrary.class.getResourceAsStream(FILE), FILE)) {
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                if (!line.startsWith("#")) {
                    String[] words = line.split(" ", 3);
                    bySection
                            .computeIfAbsent(line.substring(0, line.indexOf('.')), _ -> new ArrayList<>())
                            .add(new DeclaredKey(
                                    words[0],
                                    DeclaredKey.Kind.valueOf(words[1]),
                                    words.length > 2 ? words[2] : "",
                                    ""));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bySection.entrySet().stream()
                .map(each -> new MissingLibrary(each.getKey(), List.copyOf(each.getValue())))
                .toList();
    }
}
