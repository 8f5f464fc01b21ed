package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.callee.Votes;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.Hello;
import dev.hypha.transport.IncomingFrame;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Lets the other workers decide which side of a broken connection takes over the detached calls that waited there.
///
/// From one side, a dead process and a network partition look the same. So the callee needs the [Votes] of all other
/// workers, and the caller needs one: both cannot get what they need. A worker of an older release does not vote. It
/// counts if it is not suspect, and its connection has lasted throughout.
final class Witnesses implements Voting {

    private final Destinations destinations;
    private final Map<NodeId, Long> lostNanos = new ConcurrentHashMap<>();
    private final Votes own = new Votes();
    private final Map<Request, CompletableFuture<Boolean>> unanswered = new ConcurrentHashMap<>();

    private record Request(CallerLink witness, long other, int flags) {}

    Witnesses(Destinations destinations) {
        this.destinations = destinations;
    }

    /// Records that the connection to a worker has broken.
    void lost(NodeId worker) {
        lostNanos.put(worker, System.nanoTime());
        forgetOld();
    }

    private void forgetOld() {
        long now = System.nanoTime();
        lostNanos.values().removeIf(at -> now - at > Votes.KEPT_NANOS);
    }

    @Override
    public boolean allowAdopting(Hello caller) {
        List<Destination> others = connectedApartFrom(caller.node());
        return noneLostApartFrom(caller.node())
                && others.stream().noneMatch(Destination::isSuspect)
                && !(others.isEmpty() && caller.runsCalls()) // of two workers alone, the caller takes the calls
                && voters(others).stream()
                        .allMatch(each -> ask(each, caller.incarnation(), ControlFlags.VOTE_AS_CALLEE));
    }

    /// Asks whether this node, as the caller, may place the calls again that waited at a dead callee. Blocks.
    ///
    /// @param runsCalls whether this node is a worker
    boolean allowPlacingAgain(CallerLink broken, boolean runsCalls) {
        List<Destination> others = connectedApartFrom(broken.peerId());
        if (others.isEmpty()) {
            return runsCalls && noneLostApartFrom(broken.peerId());
        }
        List<Destination> steady = others.stream()
                .filter(each ->
                        !each.isSuspect() && !lostNanos.containsKey(each.info().id()))
                .toList();
        List<CallerLink> voters = voters(steady);
        return voters.isEmpty()
                ? !steady.isEmpty()
                : voters.stream().anyMatch(each -> ask(each, broken.incarnation(), 0));
    }

    private static List<CallerLink> voters(List<Destination> connected) {
        return connected.stream()
                .map(each -> Objects.requireNonNull(each.link))
                .filter(link -> link.knows(Features.VOTES))
                .toList();
    }

    /// Waits for the vote of a witness, or for the end of its connection.
    private boolean ask(CallerLink witness, long other, int flags) {
        Request request = new Request(witness, other, flags);
        CompletableFuture<Boolean> vote = unanswered.computeIfAbsent(request, _ -> new CompletableFuture<>());
        witness.connection().send(new ControlFrame(FrameType.VOTE, flags, other));
        if (witness.isClosed()) {
            complete(request, false);
        }
        return vote.join();
    }

    void onAnswer(CallerLink witness, IncomingFrame frame) {
        complete(
                new Request(witness, frame.id(), frame.flags() & ControlFlags.VOTE_AS_CALLEE),
                (frame.flags() & ControlFlags.VOTE_GRANTED) != 0);
    }

    void onClosed(CallerLink witness) {
        unanswered.keySet().stream()
                .filter(each -> each.witness.equals(witness))
                .toList()
                .forEach(each -> complete(each, false));
    }

    private void complete(Request request, boolean granted) {
        CompletableFuture<Boolean> vote = unanswered.remove(request);
        if (vote != null) {
            vote.complete(granted);
        }
    }

    @Override
    public void onRequest(Connection asking, IncomingFrame frame) {
        int side = frame.flags() & ControlFlags.VOTE_AS_CALLEE;
        boolean granted = own.grant(asking.peer().hello().incarnation(), frame.id(), side != 0, System.nanoTime());
        asking.send(new ControlFrame(FrameType.VOTE, side | (granted ? ControlFlags.VOTE_GRANTED : 0), frame.id()));
    }

    private boolean noneLostApartFrom(NodeId node) {
        return lostNanos.keySet().stream().allMatch(node::equals);
    }

    private List<Destination> connectedApartFrom(NodeId node) {
        forgetOld();
        return destinations.all().stream()
                .filter(each -> each.link != null
                        && each.info().runsCalls()
                        && !each.info().id().equals(node))
                .toList();
    }
}
