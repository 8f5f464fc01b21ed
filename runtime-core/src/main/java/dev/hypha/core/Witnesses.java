package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.NodeId;
import dev.hypha.core.internal.callee.Votes;
import dev.hypha.core.internal.callee.Votes.Answer;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.Hello;
import dev.hypha.transport.IncomingFrame;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Lets the other workers decide which side of a broken connection takes over the detached calls that waited there.
///
/// From one side, a dead process and a network partition look the same. So the callee needs the [Votes] of all other
/// workers, and the caller needs one: both cannot get what they need. A worker of an older release does not vote. It
/// counts if it is not suspect, and its connection has lasted throughout.
///
/// A side asks only the workers that it has dialled. So the vote of a *stranger*, which the other side has not dialled,
/// excludes nothing. And a side that has asked repeats its request first on each new connection.
final class Witnesses implements Voting {

    private final Destinations destinations;
    private final Map<NodeId, Long> lostNanos = new ConcurrentHashMap<>();
    private final Votes own = new Votes();
    private final Map<Request, CompletableFuture<Answer>> unanswered = new ConcurrentHashMap<>();

    /// The open connections to workers, which the destinations show only a moment later.
    @GuardedBy("this")
    private final Set<CallerLink> links = new LinkedHashSet<>();

    /// When this node has last asked for each.
    @GuardedBy("this")
    private final Map<Claim, Long> claimedNanos = new LinkedHashMap<>();

    /// @param other the incarnation of the lost node
    private record Claim(long other, int flags) {
        void sendTo(CallerLink witness) {
            witness.connection().send(new ControlFrame(FrameType.VOTE, flags, other));
        }
    }

    private record Request(CallerLink witness, Claim claim) {}

    Witnesses(Destinations destinations) {
        this.destinations = destinations;
    }

    /// Records a new connection, and makes this node known there if it is a worker.
    void opened(CallerLink link, boolean runsCalls) {
        List<Claim> claims;
        synchronized (this) {
            links.add(link);
            long now = System.nanoTime();
            claimedNanos.values().removeIf(at -> now - at > Votes.KEPT_NANOS);
            claims = List.copyOf(claimedNanos.keySet());
        }
        if (runsCalls && link.knows(Features.STRANGERS)) {
            claims.stream().filter(each -> each.other != link.incarnation()).forEach(each -> each.sendTo(link));
            link.connection().send(new ControlFrame(FrameType.VOTE, ControlFlags.VOTE_OF_STRANGER, 0));
        }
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
        if (!noneLostApartFrom(caller.node())
                || others.stream().anyMatch(Destination::isSuspect)
                || (others.isEmpty() && caller.runsCalls())) { // of two workers alone, the caller takes the calls
            return false;
        }
        List<Answer> answers = askAll(new Claim(caller.incarnation(), ControlFlags.VOTE_AS_CALLEE), caller.node());
        return !answers.contains(Answer.REFUSED)
                && (!caller.runsCalls()
                        || answers.contains(Answer.GRANTED)
                        || voters(others).size() < others.size());
    }

    /// Asks whether this node, as the caller, may place the calls again that waited at a dead callee. Blocks.
    ///
    /// @param runsCalls whether this node is a worker
    /// @param hasEnded whether the callee's process has evidently ended, so that strangers count too
    boolean allowPlacingAgain(CallerLink broken, boolean runsCalls, boolean hasEnded) {
        Claim claim = new Claim(broken.incarnation(), 0);
        List<Destination> others = connectedApartFrom(broken.peerId());
        List<Destination> steady = others.stream()
                .filter(each ->
                        !each.isSuspect() && !lostNanos.containsKey(each.info().id()))
                .toList();
        List<CallerLink> voters = voters(steady);
        if (voters.isEmpty() && !others.isEmpty()) {
            return !steady.isEmpty();
        }
        return voters.stream()
                        .map(each -> ask(each, claim))
                        .anyMatch(answer ->
                                answer == Answer.GRANTED || (hasEnded && answer == Answer.GRANTED_BY_STRANGER))
                // Against a worker, the callee needs one that this node has dialled.
                || (runsCalls
                        && noneLostApartFrom(broken.peerId())
                        && !askAll(claim, broken.peerId()).contains(Answer.REFUSED));
    }

    /// Asks the workers that this node has dialled, and lets it ask those that it dials later.
    private List<Answer> askAll(Claim claim, NodeId other) {
        List<CallerLink> dialled;
        synchronized (this) {
            claimedNanos.put(claim, System.nanoTime());
            dialled = List.copyOf(links);
        }
        return dialled.stream()
                .filter(each -> each.knows(Features.VOTES)
                        && !each.isRetired()
                        && !each.peerId().equals(other))
                .map(each -> ask(each, claim))
                .toList();
    }

    private static List<CallerLink> voters(List<Destination> connected) {
        return connected.stream()
                .map(each -> Objects.requireNonNull(each.link))
                .filter(link -> link.knows(Features.VOTES))
                .toList();
    }

    /// Waits for the vote of a witness, or for the end of its connection.
    private Answer ask(CallerLink witness, Claim claim) {
        Request request = new Request(witness, claim);
        CompletableFuture<Answer> vote = unanswered.computeIfAbsent(request, _ -> new CompletableFuture<>());
        claim.sendTo(witness);
        if (witness.isClosed()) {
            complete(request, Answer.REFUSED);
        }
        return vote.join();
    }

    void onAnswer(CallerLink witness, IncomingFrame frame) {
        complete(
                new Request(witness, new Claim(frame.id(), frame.flags() & ControlFlags.VOTE_AS_CALLEE)),
                (frame.flags() & ControlFlags.VOTE_GRANTED) == 0
                        ? Answer.REFUSED
                        : (frame.flags() & ControlFlags.VOTE_OF_STRANGER) == 0
                                ? Answer.GRANTED
                                : Answer.GRANTED_BY_STRANGER);
    }

    void onClosed(CallerLink witness) {
        synchronized (this) {
            links.remove(witness);
        }
        unanswered.keySet().stream()
                .filter(each -> each.witness.equals(witness))
                .toList()
                .forEach(each -> complete(each, Answer.REFUSED));
    }

    private void complete(Request request, Answer answer) {
        CompletableFuture<Answer> vote = unanswered.remove(request);
        if (vote != null) {
            vote.complete(answer);
        }
    }

    @Override
    public void onRequest(Connection asking, IncomingFrame frame) {
        if ((frame.flags() & ControlFlags.VOTE_OF_STRANGER) != 0) {
            dialledBy(asking);
            return;
        }
        int side = frame.flags() & ControlFlags.VOTE_AS_CALLEE;
        int answer = switch (own.grant(asking.peer().hello().incarnation(), frame.id(), side != 0, System.nanoTime())) {
            case REFUSED -> 0;
            case GRANTED -> ControlFlags.VOTE_GRANTED;
            case GRANTED_BY_STRANGER -> ControlFlags.VOTE_GRANTED | ControlFlags.VOTE_OF_STRANGER;
        };
        asking.send(new ControlFrame(FrameType.VOTE, side | answer, frame.id()));
    }

    @Override
    public void dialledBy(Connection connection) {
        if (connection.peer().hello().runsCalls()) {
            own.met(connection, connection.peer().hello().incarnation());
        }
    }

    @Override
    public void leftBy(Connection connection) {
        own.parted(connection, System.nanoTime());
    }

    private synchronized boolean noneLostApartFrom(NodeId node) {
        return lostNanos.keySet().stream().allMatch(node::equals)
                && links.stream()
                        .noneMatch(each ->
                                each.interruption().isAbsent() && !each.peerId().equals(node));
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
