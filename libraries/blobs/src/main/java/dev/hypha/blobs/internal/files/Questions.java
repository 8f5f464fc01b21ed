package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/// The messages of a callee that wait for their answers. Thread safe.
final class Questions {
    private final FileCarrier.Wire wire;
    private final AtomicLong transfers = new AtomicLong();
    private final Map<Long, CompletableFuture<FileMessage>> asked = new ConcurrentHashMap<>();
    private volatile boolean closed;

    Questions(FileCarrier.Wire wire) {
        this.wire = wire;
    }

    /// Numbers those of the connection.
    long newTransfer() {
        return transfers.incrementAndGet();
    }

    /// Begins a transfer.
    CompletableFuture<FileMessage> ask(LongFunction<FileMessage> question) {
        long transfer = newTransfer();
        return ask(transfer, question.apply(transfer));
    }

    /// After the end of the connection, the answer is a [FileMessage.Stop].
    CompletableFuture<FileMessage> ask(long transfer, FileMessage question) {
        CompletableFuture<FileMessage> answer = new CompletableFuture<>();
        asked.put(transfer, answer);
        if (closed) {
            close();
        } else {
            tell(question);
        }
        return answer;
    }

    /// Sends a message that has no answer, and does not overtake the questions.
    void tell(FileMessage message) {
        wire.send(message::write, () -> {});
    }

    /// Takes a message that may answer one.
    void answered(long transfer, FileMessage answer) {
        Optional.ofNullable(asked.remove(transfer)).ifPresent(question -> question.complete(answer));
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        asked.keySet().forEach(each -> answered(each, new FileMessage.Stop(each, "")));
    }
}
