package dev.hypha.units.internal;

import dev.hypha.ThrowableData;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.InstalledUnit;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.bridge.UnitOffer;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.units.UnitException;
import dev.hypha.units.spi.UnitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// One version on this worker, which is loaded and unloaded as calls need it. Thread safe; no code of the unit runs
/// while the lock is held, because event loops take it.
final class VersionSlot {
    private static final Logger LOG = NodeLog.of(VersionSlot.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final int DOUBLINGS_MAX = 6;

    /// @param links the folder with its files
    record Opened(UnitCode code, Path links) {
        void close() {
            try {
                code.close();
            } finally {
                UnitFolder.delete(links);
            }
        }
    }

    @FunctionalInterface
    interface Opener {
        Opened open(UnitState.Version version) throws InterruptedException;
    }

    private record Loaded(Opened opened, InstalledUnit unit) {}

    private final UnitHost host;
    private final UnitState.Version version;
    private final Opener opener;

    private int place;
    private long activation;
    private boolean withdrawn;
    private volatile boolean hasEnded;
    private @Nullable Loaded loaded;
    private @Nullable CompletableFuture<CatalogueSet> loading;
    private String trouble = "";
    private int failures;
    private long retryNanos;
    private long usedNanos;
    private long callsSeen;
    private long earlierCalls;
    private List<String> functions = List.of();
    private Set<Long> idempotent = Set.of();

    VersionSlot(UnitHost host, UnitState.Version version, Opener opener) {
        this.host = host;
        this.version = version;
        this.opener = opener;
    }

    /// @param order its place among the versions of the unit
    /// @param activeSince 0 unless it is active
    synchronized void set(int order, long activeSince) {
        place = order;
        if (activation != 0) {
            usedNanos = System.nanoTime();
        }
        activation = activeSince;
        offer();
        if (isActive() && trouble.isEmpty()) {
            loadSoon();
        }
    }

    private void offer() {
        if (!withdrawn) {
            host.offer(new UnitOffer(name(), activation, trouble, idempotent));
        }
    }

    synchronized void withdraw() {
        withdrawn = true;
        activation = 0;
        host.withdraw(name());
    }

    // ---- loading

    synchronized void loadSoon() {
        if (loaded == null && loading == null && !withdrawn) {
            CompletableFuture<CatalogueSet> result = new CompletableFuture<>();
            Thread thread = Thread.ofPlatform()
                    .daemon()
                    .name("hypha-units-load")
                    .inheritInheritableThreadLocals(false)
                    .unstarted(() -> loadInto(result));
            thread.setContextClassLoader(VersionSlot.class.getClassLoader());
            thread.start();
            loading = result;
        }
    }

    CatalogueSet load() throws InterruptedException {
        @Nullable CompletableFuture<CatalogueSet> result;
        synchronized (this) {
            usedNanos = System.nanoTime();
            if (loaded != null) {
                return loaded.unit.catalogues();
            }
            loadSoon();
            result = loading;
        }
        if (result == null) {
            throw new UnitException("HYP-UNIT-001 " + name() + " was removed meanwhile; deploy it again");
        }
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new UnitException(
                    String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
        }
    }

    private void loadInto(CompletableFuture<CatalogueSet> result) {
        try {
            Opened opened = opener.open(version);
            UnitCode code = opened.code;
            try {
                loaded(new Loaded(opened, host.install(name(), code.catalogues(), code.bindings(), code.classes())));
            } catch (RuntimeException | Error e) {
                opened.close();
                throw e;
            }
            result.complete(code.catalogues());
            if (hasEnded) { // the node has closed meanwhile, and nobody else would close this
                takeAtEnd().ifPresent(Opened::close);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            String why = e instanceof UnitException
                    ? String.valueOf(e.getMessage())
                    : "HYP-UNIT-006 " + name() + " cannot be loaded: "
                            + ThrowableData.of(e).headline();
            failed(why);
            result.completeExceptionally(new UnitException(why));
        }
    }

    private synchronized void loaded(Loaded now) {
        idempotent = now.opened.code.idempotent();
        functions = now.unit.catalogues().functions().stream()
                .map(Object::toString)
                .sorted()
                .toList();
        loaded = now;
        loading = null;
        trouble = "";
        failures = 0;
        callsSeen = 0;
        usedNanos = System.nanoTime();
        offer();
        LOG.info("{} is loaded", name());
    }

    private synchronized void failed(String why) {
        if (!why.equals(trouble)) {
            LOG.warn("{}", why);
        }
        loading = null;
        trouble = why;
        retryNanos = System.nanoTime() + (FIRST_RETRY.toNanos() << Math.min(failures++, DOUBLINGS_MAX));
        offer();
    }

    // ---- unloading

    /// Tries again after a failure, and unloads a version that is idle.
    ///
    /// @return what the caller must close
    synchronized Optional<Opened> takeIfIdle(Duration keepLoaded) {
        long now = System.nanoTime();
        @Nullable Loaded current = loaded;
        if (current == null) {
            if (!trouble.isEmpty() && now - retryNanos >= 0 && isActive()) {
                loadSoon();
            } else if (!trouble.isEmpty() && now - retryNanos >= 0) {
                trouble = ""; // its next call tries again
                offer();
            }
            return Optional.empty();
        }
        if (current.unit.calls() != callsSeen || current.unit.users() > 0) {
            callsSeen = current.unit.calls();
            usedNanos = now;
        }
        boolean isIdle = withdrawn || (!isActive() && now - usedNanos >= keepLoaded.toNanos());
        if (!isIdle || !current.unit.uninstall()) {
            return Optional.empty();
        }
        earlierCalls += current.unit.calls();
        loaded = null;
        LOG.info("{} is unloaded", name());
        return Optional.of(current.opened);
    }

    /// Ends it with the node, whose calls have ended or were cut off.
    Optional<Opened> takeAtEnd() {
        @Nullable Loaded current;
        synchronized (this) {
            withdrawn = true;
            hasEnded = true;
            current = loaded;
            loaded = null;
        }
        if (current != null) {
            var _ = current.unit.uninstall();
        }
        return Optional.ofNullable(current).map(Loaded::opened);
    }

    // ---- readings

    UnitState.Version version() {
        return version;
    }

    String name() {
        return version.version();
    }

    synchronized int place() {
        return place;
    }

    synchronized boolean isActive() {
        return activation != 0;
    }

    synchronized boolean isWithdrawn() {
        return withdrawn;
    }

    synchronized boolean isEmpty() {
        return loaded == null && loading == null;
    }

    synchronized String trouble() {
        return trouble;
    }

    synchronized Optional<CatalogueSet> catalogues() {
        return Optional.ofNullable(loaded).map(each -> each.unit.catalogues());
    }

    synchronized List<String> functions() {
        return functions;
    }

    synchronized int users() {
        return loaded == null ? 0 : loaded.unit.users();
    }

    synchronized long calls() {
        return earlierCalls + (loaded == null ? 0 : loaded.unit.calls());
    }
}
