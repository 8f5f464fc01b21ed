package dev.hypha.transport.internal;

import dev.hypha.security.PeerEvidence;
import hypha.shaded.io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.time.Duration;

/// Carries the bytes of one connection, and has the thread that reads them.
interface Link {
    /// Whether the calling thread is the reading thread.
    boolean inEventLoop();

    /// Runs a task on the reading thread.
    ///
    /// @throws java.util.concurrent.RejectedExecutionException if that thread has ended
    void execute(Runnable task);

    /// Runs a task on the reading thread after a delay.
    void schedule(Runnable task, Duration delay);

    /// Accepts bytes, and takes over the reference to them. Called only on the reading thread, by the owner of the
    /// right to write.
    void write(ByteBuf bytes);

    /// Sends the accepted bytes.
    ///
    /// @return false if the other side is slow, or other links are served first; then `whenDrained` runs on the
    ///     reading thread when everything is sent or the link is closed
    boolean flush(Runnable whenDrained);

    /// Whether [#writeNow] may be called.
    boolean canWriteNow();

    /// Sends bytes from any thread that owns the right to write, if the link has no unsent bytes.
    ///
    /// @return how many bytes were sent, which are fewer than given if the other side is slow
    /// @throws java.io.IOException if the link is broken
    int writeNow(ByteBuffer bytes, int from, int to) throws java.io.IOException;

    /// Whether the link still transfers bytes.
    boolean isOpen();

    /// Whether [#write] accepts bytes although the link is not open. Called on the reading thread.
    default boolean keepsForNextSocket() {
        return false;
    }

    /// Whether only control frames may be written, until the peer has acknowledged earlier bytes.
    default boolean isFull() {
        return false;
    }

    /// Closes the link; [LinkReader#closed] follows on the reading thread. Called from any thread.
    void close();

    /// Releases the resources of [#writeNow]. Called once, by the last owner of the right to write.
    void release();

    /// The evidence for the identity of the other end, after encryption is set up.
    PeerEvidence evidence();

    /// The address of the other end, as a text for people.
    String address();
}
