package dev.hypha.processes.internal.child;

import dev.hypha.Shared;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.DerivedObjects;
import dev.hypha.blobs.internal.ValueFiles;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.BackgroundLoop;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/// The shared values of a child, which it reads from the files of its node. Each call asks the node, which so keeps the
/// file until that call ends. Thread safe.
final class SharedFiles {
    private static final int KEPT_MAX = 8;
    private static final Duration LOOK_PERIOD = Duration.ofSeconds(1);

    /// The pause after a collection is at least so many times as long as that was.
    private static final int PAUSE_PER_COLLECTION = 50;

    private final Parent parent;
    private final ValueCodec values;
    private final Map<String, CompletableFuture<Path>> asked = new ConcurrentHashMap<>();
    private final SequencedMap<String, SoftReference<Object>> kept = new LinkedHashMap<>();

    /// The keys of the files that may still be mapped. Not guarded by this object, which a fetch holds for long.
    private final Map<Mapped, String> mapped = new ConcurrentHashMap<>();

    private final Map<Mapped, DerivedObjects> derived = new HashMap<>();

    private final BackgroundLoop unmapping =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-unmap"), this::unmapDeleted);
    private boolean isUnmapping;

    /// @param identity tells the file from a later one with the same name
    private record Mapped(Path file, Optional<Object> identity) {
        static Mapped at(Path file) {
            try {
                return new Mapped(
                        file,
                        Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class)
                                .fileKey()));
            } catch (IOException e) {
                return new Mapped(file, Optional.empty());
            }
        }
    }

    SharedFiles(Parent parent, ValueCodec values) {
        this.parent = parent;
        this.values = values;
    }

    synchronized Object get(Shared<?> shared) {
        Path file = ask(shared.key());
        Object value = Optional.ofNullable(kept.get(shared.key()))
                .map(SoftReference::get)
                .orElseGet(() -> ValueFiles.read(shared, file, values));
        kept.putLast(shared.key(), new SoftReference<>(value));
        if (kept.size() > KEPT_MAX) {
            kept.pollFirstEntry();
        }
        if (value instanceof MemorySegment) {
            mapped.put(Mapped.at(file), shared.key());
            if (!isUnmapping) {
                isUnmapping = true;
                unmapping.start();
            }
        }
        return value;
    }

    /// The objects that were built from a value, which the caller must leave. Those of ended values are closed now.
    synchronized DerivedObjects enterDerived(Shared<?> shared) {
        Mapped file = Mapped.at(ask(shared.key()));
        for (Mapped each : List.copyOf(derived.keySet())) {
            if (!each.equals(Mapped.at(each.file))) {
                Objects.requireNonNull(derived.remove(each)).end();
            }
        }
        DerivedObjects objects = derived.computeIfAbsent(file, _ -> new DerivedObjects());
        objects.enter();
        return objects;
    }

    /// A mapping keeps the room of a deleted file on the disk. Only the collector may end it, because a function may
    /// have kept its segment.
    private Duration unmapDeleted() {
        List<Mapped> deleted = mapped.keySet().stream()
                .filter(each -> !each.equals(Mapped.at(each.file)))
                .toList();
        if (deleted.isEmpty()) {
            return LOOK_PERIOD;
        }
        synchronized (this) {
            deleted.forEach(each -> kept.remove(mapped.remove(each)));
        }
        long begun = System.nanoTime();
        System.gc();
        return LOOK_PERIOD.plusNanos(PAUSE_PER_COLLECTION * (System.nanoTime() - begun));
    }

    private Path ask(String key) {
        CompletableFuture<Path> answer = new CompletableFuture<>();
        asked.put(key, answer);
        parent.tell(Message.Kind.SHARED, out -> out.writeString(key));
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new SharedValueException(
                    String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the thread was interrupted while it waited for a shared value");
        }
    }

    void answered(WireReader in) {
        CompletableFuture<Path> answer =
                Objects.requireNonNullElseGet(asked.remove(in.readText()), CompletableFuture::new);
        if (in.readBoolean()) {
            answer.complete(Path.of(in.readText()));
        } else {
            answer.completeExceptionally(new SharedValueException(in.readText()));
        }
    }
}
