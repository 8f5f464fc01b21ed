package dev.hypha.stream.rocksdb;

import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.spi.StateStore;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/// Provides `state: {type: rocksdb, path: ...}` to job files.
public final class RocksExtension implements StreamExtension {
    /// For the service loader.
    public RocksExtension() {}

    @Override
    public Map<String, Function<Options, StateStore.Factory>> stores() {
        return Map.of("rocksdb", options -> {
            String path = options.text("path", LocalDisk.defaultFolder().toString());
            TypedPath.problem(path).ifPresent(problem -> options.problem("path", problem));
            return RocksState.in(Path.of(path));
        });
    }
}
