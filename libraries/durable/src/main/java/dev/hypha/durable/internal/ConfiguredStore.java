package dev.hypha.durable.internal;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.spi.internal.SecretFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The store of a node. It is opened on first use, and again after each failure, so that a node starts and runs other
/// calls while its database is down. Thread safe.
final class ConfiguredStore {
    private final Supplier<DurableStore> opener;
    private final Consumer<String> opened;
    private volatile @Nullable DurableStore store;
    private volatile boolean closed;

    /// @param opened receives the id of the store, once
    ConfiguredStore(Supplier<DurableStore> opener, Consumer<String> opened) {
        this.opener = opener;
        this.opened = opened;
    }

    /// The database that the keys name.
    ///
    /// @param isWorker a client ignores the path: it may be on another machine, and would create a file of its own
    static Optional<Supplier<Database>> named(Map<String, String> settings, Optional<String> schema, boolean isWorker) {
        @Nullable String url = settings.get(DurableLibrary.URL.text());
        @Nullable String path = settings.get(DurableLibrary.PATH.text());
        if (url != null) {
            Optional<String> username = Optional.ofNullable(settings.get(DurableLibrary.USERNAME.text()));
            return Optional.of(
                    () -> Database.postgres(url, username, SecretFiles.rereading(() -> password(settings)), schema));
        }
        return path != null && isWorker ? Optional.of(() -> Database.sqlite(Path.of(path))) : Optional.empty();
    }

    static Optional<String> schemaIn(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(DurableLibrary.SCHEMA.text()));
    }

    private static Optional<String> password(Map<String, String> settings) {
        @Nullable String file = settings.get(DurableLibrary.PASSWORD_FILE.text());
        @Nullable String variable = settings.get(DurableLibrary.PASSWORD_VARIABLE.text());
        try {
            if (file != null) {
                return Optional.of(SecretFiles.password(Path.of(file))
                        .orElseThrow(() -> wrong("the first line of durable.password-file " + file + " is empty")));
            }
        } catch (IOException e) {
            throw wrong("durable.password-file " + file + " cannot be read ("
                    + e.getClass().getSimpleName() + ")");
        }
        return Optional.ofNullable(variable)
                .map(name -> Optional.ofNullable(System.getenv(name))
                        .orElseThrow(() -> wrong("durable.password-variable names " + name + ", which is not set")));
    }

    static DurableException wrong(String problem) {
        return new DurableException(DurableException.Kind.UNUSABLE, "HYP-DUR-020", problem);
    }

    DurableStore get() {
        if (closed) {
            throw Errors.closed();
        }
        @Nullable DurableStore known = store;
        // Without a lock, at which callers would wait for each other's timeouts during an outage.
        return known != null ? known : keep(opener.get());
    }

    private DurableStore keep(DurableStore candidate) {
        synchronized (this) {
            if (store == null && !closed) {
                opened.accept(candidate.id());
                store = candidate;
                return candidate;
            }
        }
        candidate.close();
        return get();
    }

    synchronized void close() {
        closed = true;
        if (store != null) {
            store.close();
        }
    }
}
