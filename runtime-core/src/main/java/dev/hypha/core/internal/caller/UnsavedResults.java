package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.bridge.FileCarrier;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The files of results that a scope or a running call has got, and has not saved. Thread safe.
public final class UnsavedResults {
    /// Bound while a scope spawns a call.
    public static final ScopedValue<UnsavedResults> OF_SCOPE = ScopedValue.newInstance();

    private final Set<FileCarrier.Received> files = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public void add(FileCarrier.Received file) {
        files.add(file);
        if (closed) {
            delete(file);
        }
    }

    /// Deletes one of them now.
    public void delete(FileCarrier.Received file) {
        if (files.remove(file)) {
            file.deleting().run();
        }
    }

    /// Deletes all, and any that come later.
    public void close() {
        closed = true;
        files.forEach(this::delete);
    }
}
