package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A request that was sent once, and waits for its reply. Thread safe.
public final class OpenRequest {
    /// After this silence its node may have dropped the reply, for lack of room.
    private static final long PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();

    final NodeId to;
    private final Duration timeout;
    private final CompletableFuture<Reply> reply = new CompletableFuture<>();
    private volatile long heardAt = System.nanoTime();
    private volatile boolean mayBeLost;
    private @Nullable ByteArrayOutputStream pages;

    OpenRequest(NodeId to, Duration timeout) {
        this.to = to;
        this.timeout = timeout;
    }

    /// A [Reply.Retry] if there is no answer in time; it never fails.
    public CompletableFuture<Reply> reply() {
        return reply;
    }

    /// Whether its connection still has the request or its reply, so that a copy would only double the work.
    public boolean isUnderWay() {
        return !reply.isDone() && !mayBeLost && System.nanoTime() - heardAt < PATIENCE_NANOS;
    }

    /// The bytes of a long answer that have arrived so far.
    public synchronized int receivedBytes() {
        return pages == null ? 0 : pages.size();
    }

    boolean isOverdue(long now) {
        return now - heardAt >= timeout.toNanos();
    }

    void connectionsChanged() {
        mayBeLost = true;
    }

    /// Takes a page, and returns false if one before it is missing.
    synchronized boolean add(Message.Page page) {
        if (page.offset() != receivedBytes()) {
            return false;
        }
        pages = pages == null ? new ByteArrayOutputStream() : pages;
        pages.writeBytes(page.bytes());
        heardAt = System.nanoTime();
        mayBeLost = false;
        return true;
    }

    synchronized byte[] takeBytes() {
        byte[] all = Objects.requireNonNull(pages).toByteArray();
        pages = null;
        return all;
    }
}
