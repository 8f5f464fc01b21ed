package dev.hypha.checkpoint.internal;

import dev.hypha.checkpoint.spi.StoreOptions;
import dev.hypha.spi.internal.TypedPath;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The options of Hypha's own stores that name files or folders. Other stores may give `path` any meaning, such as a
/// URL, so their options are left alone.
public final class StorePaths {
    private static final Set<String> STORES = Set.of("file", "rocksdb", "redis", "jdbc");
    private static final Set<String> OPTIONS = Set.of("path", StoreOptions.PASSWORD_FILE, "trust-file");

    private StorePaths() {}

    /// Whether an option names a file or a folder.
    public static boolean isPath(String store, String option) {
        return STORES.contains(store) && OPTIONS.contains(option);
    }

    /// Finds the paths that were typed as for a shell.
    ///
    /// @return by option, the rest of a sentence that begins with its name
    public static Map<String, String> problems(String store, Map<String, String> options) {
        Map<String, String> problems = new TreeMap<>();
        options.forEach((option, value) -> {
            if (isPath(store, option)) {
                TypedPath.problem(value.strip()).ifPresent(problem -> problems.put(option, problem));
            }
        });
        return problems;
    }
}
