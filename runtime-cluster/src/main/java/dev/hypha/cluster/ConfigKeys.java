package dev.hypha.cluster;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.EngineLibrary;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Spelling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// All keys of a configuration: the runtime's own, and those of libraries. Commands set only own keys and must start
/// quickly, so these are tried first.
final class ConfigKeys {
    private ConfigKeys() {}

    /// The own keys, then those of the libraries.
    static List<DeclaredKey> all() {
        return Stream.concat(
                        Arrays.stream(ConfigKey.values()).map(ConfigKey::declared),
                        libraries().stream().flatMap(library -> library.keys().stream()))
                .toList();
    }

    /// Returns the key to which a path in a file belongs.
    static Optional<DeclaredKey> of(String path) {
        return ConfigKey.of(path)
                .map(ConfigKey::declared)
                .or(() -> all().stream().filter(key -> key.covers(path)).findFirst());
    }

    /// Whether a path is in the section of a library that has keys.
    static boolean isOfLibrary(String path) {
        return ConfigKey.of(path).isEmpty()
                && libraries().stream().anyMatch(library -> path.startsWith(library.section() + "."));
    }

    /// The libraries that have keys, and a stand-in for each of Hypha's own whose jar is missing.
    static List<Library> libraries() {
        List<Library> found = new ArrayList<>(Libraries.find().all());
        found.removeIf(library -> library.keys().isEmpty());
        found.forEach(ConfigKeys::check);
        for (MissingLibrary standIn : MissingLibrary.ALL) {
            if (found.stream().noneMatch(library -> library.section().equals(standIn.section()))) {
                found.add(standIn);
            }
        }
        return found;
    }

    /// The declaration of a consensus engine, if it has one.
    static Optional<EngineLibrary> engine(String algorithm) {
        return Libraries.find().all().stream()
                .flatMap(library -> library instanceof EngineLibrary engine ? Stream.of(engine) : Stream.empty())
                .filter(engine -> engine.algorithm().equals(algorithm))
                .findAny();
    }

    private static void check(Library library) {
        String name = library.getClass().getName();
        String prefix = library.section() + ".";
        if (!(library instanceof EngineLibrary) && !library.section().matches("[a-z][a-z0-9-]*")) {
            throw Libraries.refusal(
                    name + " has the section '" + library.section() + "'; use only small letters, digits and hyphens");
        }
        if (Arrays.stream(ConfigKey.values()).anyMatch(own -> (own.text() + ".").startsWith(prefix))) {
            throw Libraries.refusal(name + " has keys in the section '" + library.section()
                    + "', which is the runtime's own; choose another name");
        }
        for (DeclaredKey key : library.keys()) {
            if (!key.text().startsWith(prefix)) {
                throw Libraries.refusal(name + " has the key '" + key.text() + "'; begin it with '" + prefix + "'");
            }
        }
    }

    /// Returns the key whose text is most similar. A superfluous word at the end, as in `cluster.name`, counts as
    /// two letters.
    ///
    /// @param typed the text of a key in a file, or the name of an environment variable without the prefix
    static DeclaredKey nearest(String typed) {
        DeclaredKey best = ConfigKey.MODE.declared();
        int bestDistance = Integer.MAX_VALUE;
        for (DeclaredKey key : all()) {
            String text = bare(key.text());
            int distance = Spelling.distance(bare(typed), text);
            if (bare(typed).startsWith(text + "-")) {
                distance = Math.min(distance, 2);
            }
            if (distance < bestDistance) {
                best = key;
                bestDistance = distance;
            }
        }
        return best;
    }

    /// Normalises a text, because separators between words and letter case do not matter.
    private static String bare(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[._]", "-");
    }
}
