package dev.hypha.core.internal.caller;

import dev.hypha.spi.internal.TemporaryFolder;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The files of results that a scope or a running call has got, and has not saved. Each is in a folder of its own.
/// Thread safe.
public final class ResultFolders {
    /// Bound while a scope spawns a call.
    public static final ScopedValue<ResultFolders> OF_SCOPE = ScopedValue.newInstance();

    private final Set<Path> folders = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public void add(Path folder) {
        folders.add(folder);
        if (closed) {
            delete(folder);
        }
    }

    /// Deletes one of them now.
    public void delete(Path folder) {
        if (folders.remove(folder)) {
            TemporaryFolder.delete(folder);
        }
    }

    /// Deletes all, and any that come later.
    public void close() {
        closed = true;
        folders.forEach(this::delete);
    }
}
