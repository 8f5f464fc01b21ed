package dev.hypha.checkpoint;

import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.internal.StorePaths;
import dev.hypha.checkpoint.spi.CheckpointStoreProvider;
import dev.hypha.checkpoint.spi.StoreOptions;
import dev.hypha.spi.internal.Services;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Opens stores by the names that configuration files use. Finds the kinds of stores on the class path with
/// [java.util.ServiceLoader].
///
/// `memory` and `file` are always available; `rocksdb`, `redis` and `jdbc` come with the artifacts
/// `checkpoint-rocksdb`, `checkpoint-redis` and `checkpoint-jdbc`, and `s3` with `storage-s3`.
public final class CheckpointStores {
    private CheckpointStores() {}

    /// Opens a store.
    ///
    /// @param name the kind, such as `file`
    /// @param options the options of that kind, such as `path`
    /// @return the store
    /// @throws CheckpointException if there is no such kind or option, or the store cannot be opened
    public static CheckpointStore open(String name, Map<String, String> options) {
        CheckpointStoreProvider provider = provider(name);
        Set<String> unknown = new TreeSet<>(options.keySet());
        unknown.removeAll(provider.options());
        if (!unknown.isEmpty()) {
            throw new CheckpointException(
                    Kind.CONFIGURATION,
                    "the checkpoint store '" + name + "' has no options " + unknown + "; it has "
                            + new TreeSet<>(provider.options()));
        }
        StorePaths.problems(name, options).forEach((option, problem) -> {
            throw new StoreOptions(name, options).wrong(option, problem);
        });
        return provider.open(options);
    }

    /// Returns the provider of a kind of store, to read which options it has before a store is opened.
    ///
    /// @param name the kind, such as `file`
    /// @return the provider
    /// @throws CheckpointException if there is no such kind
    public static CheckpointStoreProvider provider(String name) {
        Map<String, CheckpointStoreProvider> providers = new TreeMap<>();
        // Of two providers with one name, that of a program's own class loader wins, and otherwise the later one.
        ClassLoader own = CheckpointStoreProvider.class.getClassLoader();
        Services.loadWithUnit(CheckpointStoreProvider.class).stream()
                .sorted(Comparator.comparing(each -> !own.equals(each.getClass().getClassLoader())))
                .forEach(each ->
                        providers.merge(each.name(), each, (first, later) -> isBuiltInS3(later) ? first : later));
        CheckpointStoreProvider provider = providers.get(name);
        if (provider == null) {
            throw new CheckpointException(
                    Kind.CONFIGURATION,
                    "there is no checkpoint store '" + name + "' on the class path; there are " + providers.keySet()
                            + ", and the artifact " + (name.equals("s3") ? "storage-" : "checkpoint-") + name
                            + " may have it");
        }
        return provider;
    }

    /// Applications had stores of this name before Hypha had one, and keep theirs.
    private static boolean isBuiltInS3(CheckpointStoreProvider provider) {
        return provider.getClass().getName().startsWith("dev.hypha.storage.s3.");
    }

    /// Opens stores of the kind `memory`, which has no options.
    public static final class Memory implements CheckpointStoreProvider {
        /// For [java.util.ServiceLoader].
        public Memory() {}

        @Override
        public String name() {
            return "memory";
        }

        @Override
        public Set<String> options() {
            return Set.of();
        }

        @Override
        public boolean isShared() {
            return false;
        }

        @Override
        public CheckpointStore open(Map<String, String> options) {
            return new MemoryCheckpointStore();
        }
    }

    /// Opens stores of the kind `file`. The option `path` names the directory.
    public static final class Files implements CheckpointStoreProvider {
        /// For [java.util.ServiceLoader].
        public Files() {}

        @Override
        public String name() {
            return "file";
        }

        @Override
        public Set<String> options() {
            return Set.of("path");
        }

        @Override
        public Set<String> requiredOptions() {
            return Set.of("path");
        }

        @Override
        public boolean isShared() {
            return true; // by processes that see the same directory
        }

        @Override
        public CheckpointStore open(Map<String, String> options) {
            String path = new StoreOptions(name(), options).required("path", "a directory");
            return FileCheckpointStore.open(Path.of(path));
        }
    }
}
