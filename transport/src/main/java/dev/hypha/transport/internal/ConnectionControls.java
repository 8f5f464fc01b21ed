package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.TransportOptions;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What a node can ask of the parts of a [FrameConnection], from any thread.
///
/// @param resumption null without a grace, and during the handshake
/// @param ending ends the connection, on its event loop
record ConnectionControls(
        Link link,
        TransportOptions options,
        WriteQueue writes,
        ReceiveCredit receiveCredit,
        Liveness liveness,
        Acknowledgements acknowledgements,
        Traffic traffic,
        @Nullable Resumption resumption,
        Consumer<CloseReason> ending)
        implements ManagedConnection {

    @Override
    public void giveUp(CloseReason why) {
        onLoop(() -> ending.accept(why));
    }

    @Override
    public void sendWithoutWaiting(OutgoingFrame frame) {
        writes.add(frame);
    }

    @Override
    public void awaitRoom() {
        writes.awaitRoom();
    }

    @Override
    public Flow flow() {
        return new Flow(
                receiveCredit.unconsumed(), options.windowBytes(), writes.queuedBytes(), options.queuedBytesMax());
    }

    @Override
    public boolean interrupt(CloseReason why) {
        if (resumption != null) {
            resumption.interrupt(why);
        }
        return resumption != null;
    }

    @Override
    public Duration grace() {
        return resumption == null ? Duration.ZERO : resumption.grace();
    }

    @Override
    public long delayNanos() {
        return link instanceof ResumingLink resuming ? resuming.delayNanos() : 0;
    }

    @Override
    public boolean hasMovedBulkWithin(Duration time) {
        return acknowledgements.hasMovedBulkWithin(time);
    }

    @Override
    public boolean wasHeardSince(long nanos) {
        boolean was = liveness.hasAnsweredSince(nanos);
        if (!was) {
            onLoop(() -> liveness.pingUnlessSince(nanos));
        }
        return was;
    }

    @Override
    public long spareBytes(Duration time) {
        return writes.spareBytes(time);
    }

    @Override
    public void withdraw(Duration kept, Predicate<Movable> taker) {
        onLoop(() -> writes.withdraw(kept, taker));
    }

    @Override
    public Counts counts() {
        return traffic.counts(liveness.roundTripNanos());
    }

    @Override
    public void onLoop(Runnable task) {
        try {
            link.execute(task);
        } catch (RejectedExecutionException e) {
            // The transport has ended all its connections.
        }
    }
}
