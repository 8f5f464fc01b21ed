package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.ChannelAddress;
import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.channels.ChannelEnd;
import dev.hypha.core.internal.channels.ChannelErrors;
import dev.hypha.core.internal.channels.ChannelHost;
import dev.hypha.core.internal.channels.ChannelInbox;
import dev.hypha.core.internal.channels.ChannelLink;
import dev.hypha.core.internal.channels.ChannelReader;
import dev.hypha.core.internal.channels.ChannelWriter;
import dev.hypha.core.internal.channels.LocalChannelWriter;
import dev.hypha.core.internal.channels.RemoteChannelWriter;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Callers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Connects the senders and receivers of channels on this node, whichever of the two opens first.
///
/// A name has at most one open receiver, and a receiver accepts one sender in its lifetime. A sender that opens first
/// waits here as an empty [ChannelInbox], which has no credit until a receiver takes it over.
final class Channels implements ChannelHost {
    private final NodeBase node;
    private final Links links;
    private final ChannelOptions options;

    @GuardedBy("this")
    private final Map<String, ChannelReader> readers = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, Waiting> waiting = new HashMap<>();

    /// The connections over which senders reach other nodes.
    interface Links {
        @Nullable
        ChannelLink linkTo(NodeId other);

        /// Runs an action once, at the next change of the connections or after a timeout.
        void whenChanged(Runnable action, long timeoutNanos);
    }

    /// A sender that waits for its receiver.
    private record Waiting(ChannelInbox inbox, Callers callers, Future<?> timeout) {}

    Channels(NodeBase node, Links links) {
        this.node = node;
        this.links = links;
        this.options = node.options().channels();
    }

    @Override
    public NodeId node() {
        return node.id();
    }

    @Override
    public int windowBytes() {
        return options.windowBytes();
    }

    @Override
    public Duration openTimeout() {
        return options.openTimeout();
    }

    @Override
    public @Nullable ChannelLink linkTo(NodeId other) {
        return links.linkTo(other);
    }

    @Override
    public void whenLinksChange(Runnable action, long nanosAtMost) {
        links.whenChanged(action, nanosAtMost);
    }

    // ---- called by running calls

    ChannelReceiver receive(String name, Execution owner) {
        ChannelAddress address = new ChannelAddress(node.id(), name);
        ChannelReader reader = new ChannelReader(this, address, owner);
        own(reader, address, owner);
        @Nullable Waiting first;
        @Nullable String refusal = null;
        synchronized (this) {
            if (readers.containsKey(name)) {
                owner.closed(reader);
                throw new IllegalStateException(ChannelErrors.nameTaken(address));
            }
            readers.put(name, reader);
            first = waiting.remove(name);
            if (first != null) {
                refusal = claim(reader, first.callers());
            }
        }
        if (first != null) {
            first.timeout.cancel(false);
            meet(reader, first.inbox, refusal);
        }
        return reader;
    }

    ChannelSender send(ChannelAddress address, Execution owner) {
        ChannelWriter writer = address.node().equals(node.id())
                ? new LocalChannelWriter(this, address, owner)
                : new RemoteChannelWriter(this, address, owner);
        own(writer, address, owner);
        writer.open();
        return writer;
    }

    private static void own(ChannelEnd end, ChannelAddress address, Execution owner) {
        if (!owner.family().addEnd(end)) {
            throw new ChannelException(ChannelErrors.ownerEnded(address));
        }
    }

    // ---- called by senders and readers

    @Override
    public void open(ChannelAddress address, ChannelInbox inbox, Callers callers) {
        @Nullable ChannelReader reader;
        @Nullable String refusal;
        synchronized (this) {
            reader = readers.get(address.name());
            refusal = reader == null ? await(address, inbox, callers) : claim(reader, callers);
        }
        meet(reader, inbox, refusal);
    }

    /// Reserves the reader for a sender. Called with the lock. Those who may call the function of the reading
    /// task may also write to it.
    ///
    /// @return why the sender is refused, or null if it is accepted
    private @Nullable String claim(ChannelReader reader, Callers callers) {
        Unit unit = reader.owner() instanceof Execution call ? call.unit : node.classPath();
        BoundFunctions.@Nullable Entry function =
                unit.functions().get(reader.function().id());
        @Nullable Failure denied = function == null ? null : node.guard().refusal(callers, function);
        if (denied != null) {
            return ChannelErrors.denied(reader.address(), reader.function().name(), denied.message());
        }
        return reader.claim() ? null : ChannelErrors.secondSender(reader.address());
    }

    private static void meet(@Nullable ChannelReader reader, ChannelInbox inbox, @Nullable String refusal) {
        if (refusal != null) {
            inbox.abandon(refusal);
        } else if (reader != null) {
            reader.attach(inbox);
        }
    }

    /// Lets a sender wait for its receiver. Called with the lock.
    ///
    /// @return why the sender may not wait, or null if it may
    @GuardedBy("this")
    private @Nullable String await(ChannelAddress address, ChannelInbox inbox, Callers callers) {
        @Nullable Waiting before = waiting.get(address.name());
        if (before != null) {
            if (!before.inbox.isBroken()) {
                return ChannelErrors.secondSender(address);
            }
            before.timeout.cancel(false); // it will never write, so the new one replaces it
        } else if (waiting.size() >= options.waitingMax()) {
            return ChannelErrors.tooManyWait(address, options.waitingMax());
        }
        Future<?> timeout = node.timers().afterMillis(options.openTimeout().toMillis(), () -> expire(address, inbox));
        waiting.put(address.name(), new Waiting(inbox, callers, timeout));
        return null;
    }

    private void expire(ChannelAddress address, ChannelInbox inbox) {
        synchronized (this) {
            @Nullable Waiting found = waiting.get(address.name());
            if (found == null || found.inbox != inbox) {
                return;
            }
            waiting.remove(address.name());
        }
        inbox.abandon(ChannelErrors.noReceiver(address, options.openTimeout()));
    }

    @Override
    public synchronized void unbind(ChannelReader reader) {
        boolean unusedBound = readers.remove(reader.address().name(), reader);
    }

    /// The number of senders that wait on this node for their receivers.
    synchronized int waiting() {
        return waiting.size();
    }
}
