package dev.hypha.blobs.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.PatientStore;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// The private prefix within a common one, to which workers write the results of a node's calls. Thread safe.
final class BucketResults {
    private static final Logger LOG = NodeLog.of(BucketResults.class);
    private static final String MARK = "in-use";
    private static final Duration LAST_UPLOADS_MAX =
            Duration.ofSeconds(Long.getLong("hypha.files.last-uploads-seconds", 3));
    private static final long LOOK_MILLIS = 20;
    private static final Pattern NAME = Pattern.compile(Pattern.quote(FileTree.COMMON_RESULTS) + "[0-9a-f-]{36}");

    private final Optional<ObjectPath> common;
    private final ScheduledExecutorService thread = IdleThreads.serial("hypha-files-bucket");
    private final Queue<ObjectPath> discarded = new ConcurrentLinkedQueue<>();
    private Optional<ObjectPath> own = Optional.empty();
    private final Set<ObjectPath> uploading = ConcurrentHashMap.newKeySet();
    private boolean isChosen;
    private boolean isExiting;

    /// Asks nothing yet.
    BucketResults(Optional<ObjectPath> common) {
        this.common = common;
    }

    /// A key that nothing has had before; empty if results must travel. Blocks the first time.
    synchronized Optional<ObjectPath> newPath() {
        if (!isChosen) {
            isChosen = true;
            own = common.flatMap(this::begin);
        }
        Optional<ObjectPath> path = own.filter(_ -> !isExiting)
                .map(prefix -> prefix.resolve(UUID.randomUUID().toString()));
        path.ifPresent(uploading::add);
        return path;
    }

    /// Notes that the store has a result, or that its worker has given it up.
    void uploadHasEnded(ObjectPath result) {
        uploading.remove(result);
    }

    private Optional<ObjectPath> begin(ObjectPath parent) {
        ObjectPath prefix = parent.resolve(FileTree.COMMON_RESULTS + UUID.randomUUID());
        try {
            PatientStore.change(store -> store.checkReading(prefix)); // some stores would create a missing bucket
            PatientStore.change(store -> mark(prefix, store));
        } catch (IOException e) {
            LOG.warn("HYP-FILE-007 no results can be stored in {}, so they travel: {}", parent, e.getMessage());
            return Optional.empty();
        }
        thread.execute(() -> tidy(store -> deleteLeft(parent, store)));
        long period = ResultsMark.RENEWAL.toNanos();
        var _ = thread.scheduleWithFixedDelay(
                () -> tidy(store -> mark(prefix, store)), period, period, TimeUnit.NANOSECONDS);
        return Optional.of(prefix);
    }

    private static void mark(ObjectPath prefix, ObjectStore store) throws IOException {
        store.save(prefix.resolve(MARK), ResultsMark.ofThisProcess().text().getBytes(UTF_8));
    }

    /// Deletes one soon. After the end, nothing is left to delete.
    void discard(ObjectPath result) {
        discarded.add(result);
        thread.execute(() -> {
            List<ObjectPath> all =
                    Stream.generate(discarded::poll).takeWhile(Objects::nonNull).toList();
            tidy(store -> store.delete(all));
        });
    }

    void abort(ObjectStore.Upload upload) {
        thread.execute(() -> tidy(store -> store.abort(upload)));
    }

    /// The end of the node tries again, or the next program does.
    private static void tidy(PatientStore.Change change) {
        try {
            change.send(PatientStore.store());
        } catch (IOException e) {
            LOG.debug("temporary results stay in their bucket: {}", e.getMessage());
        }
    }

    /// Deletes what killed programs have left.
    private static void deleteLeft(ObjectPath parent, ObjectStore store) throws IOException {
        List<ObjectPath> others = new ArrayList<>();
        store.list(
                new ObjectStore.Range(parent, FileTree.COMMON_RESULTS, "", false),
                (_, folders) -> others.addAll(folders));
        ResultsMark now = ResultsMark.ofThisProcess();
        for (ObjectPath each : others) {
            if (NAME.matcher(each.name()).matches()
                    && store.load(each.resolve(MARK))
                            .flatMap(mark ->
                                    ResultsMark.parse(UTF_8.decode(mark.bytes()).toString()))
                            .filter(mark -> mark.isLeft(now))
                            .isPresent()) {
                deleteAll(each, store);
            }
        }
    }

    /// The mark goes last, so that a later program finishes a deletion that was cut off.
    private static void deleteAll(ObjectPath prefix, ObjectStore store) throws IOException {
        ObjectPath mark = prefix.resolve(MARK);
        store.delete(store.list(prefix).stream()
                .map(StoredObject::path)
                .filter(each -> !each.equals(mark))
                .toList());
        try {
            for (ObjectStore.Upload each : store.uploadsBelow(prefix)) {
                store.abort(each);
            }
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.REFUSED) { // else the keys may not list uploads
                throw e;
            }
        }
        store.delete(List.of(mark));
    }

    /// Deletes all while the program and its workers may still run, just before the JVM halts. If an upload may yet
    /// arrive, the mark comes back, by which a later program deletes that.
    synchronized void closeAtExit() {
        isExiting = true;
        long end = System.nanoTime() + LAST_UPLOADS_MAX.toNanos();
        try {
            while (!uploading.isEmpty() && System.nanoTime() - end < 0) {
                wait(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Optional<ObjectPath> prefix = own;
        prefix.ifPresent(_ -> PatientStore.reserveUntilExit());
        close();
        prefix.filter(_ -> !uploading.isEmpty()).ifPresent(left -> tidy(store -> mark(left, store)));
    }

    /// Deletes all, also on a thread that is interrupted.
    synchronized void close() {
        isChosen = true;
        thread.shutdownNow();
        boolean interrupted = Thread.interrupted();
        try {
            if (own.isPresent()) {
                deleteAll(own.get(), PatientStore.store());
            }
        } catch (IOException e) {
            LOG.warn("HYP-FILE-002 {} stays until a later run deletes it: {}", own.orElseThrow(), e.getMessage());
        } finally {
            own = Optional.empty();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
