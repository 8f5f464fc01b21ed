package dev.hypha.jobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A checkpoint store, as it is opened on any node.
///
/// @param store the name of the kind of store
/// @param options its options
public record StoreSettings(String store, Map<String, String> options) {
    /// A store in the memory of a process, and gone with it.
    public static final StoreSettings IN_MEMORY = new StoreSettings("memory", Map.of());

    /// Copies the options.
    public StoreSettings {
        options = Map.copyOf(options);
    }

    /// The store that a node's configuration names for the records of jobs.
    static Optional<StoreSettings> configuredOn(DistributedRuntime node) {
        String prefix = JobsLibrary.SECTION + ".";
        Map<String, String> options = new HashMap<>();
        NodeBridge.of(node).settings().forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                options.put(key.substring(prefix.length()), value);
            }
        });
        return Optional.ofNullable(options.remove("store")).map(store -> new StoreSettings(store, options));
    }

    /// Whether nodes can share a kind of store. For `rocksdb` the answer needs no artifact, so that nobody adds one
    /// that is then refused.
    ///
    /// @throws dev.hypha.checkpoint.CheckpointException if there is no such kind
    public static boolean isShared(String store) {
        return !store.equals("rocksdb") && CheckpointStores.provider(store).isShared();
    }

    /// Whether what is stored outlives the process.
    public boolean isPermanent() {
        return !store.equals(IN_MEMORY.store);
    }

    /// The files, folders and places in buckets that the options name.
    public List<JobPath> paths() {
        return new TreeMap<>(options)
                .entrySet().stream()
                        .filter(each ->
                                each.getKey().equals("path") || each.getKey().endsWith("-file"))
                        .map(each -> JobPath.of(each.getValue().strip()))
                        .toList();
    }

    CheckpointStore open() {
        return CheckpointStores.open(store, options);
    }

    /// The store and its options, for messages.
    public String text() {
        return "the store '" + store + "'" + (options.isEmpty() ? "" : " " + new TreeMap<>(options));
    }
}
