package dev.hypha.processes.internal.child;

import dev.hypha.Shared;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.ValueFiles;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.LinkedHashMap;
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
    /// A mapping keeps the room of a deleted file on the disk.
    private static final int KEPT_MAX = 8;

    private final Parent parent;
    private final ValueCodec values;
    private final Map<String, CompletableFuture<Path>> asked = new ConcurrentHashMap<>();
    private final SequencedMap<String, SoftReference<Object>> kept = new LinkedHashMap<>();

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
        return value;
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
