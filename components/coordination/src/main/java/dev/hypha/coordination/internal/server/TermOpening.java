package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.Group;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Begins each term of a leader with a [Command.Advance] to the time of day in microseconds, before any other command.
/// No member can tell that all folders were put back from a copy. The clock has moved on though, so tokens and
/// revisions continue above those that the copy lacks.
///
/// That command needs format 2. So this class also decides when a group changes its format: when all members are known
/// to read it. From then on it admits no member that does not. Thread safe.
final class TermOpening {
    private final Group<Entry, Result> group;
    private final GroupReplica replica;
    private final Function<NodeId, OptionalInt> formats;

    /// The format of each node when it was last connected.
    private final Map<NodeId, Integer> seen = new HashMap<>();

    private Optional<String> joining = Optional.empty();
    private volatile @Nullable Opening latest;

    private record Opening(long term, CompletableFuture<Boolean> committed) {
        boolean servesFor(long wanted) {
            return term == wanted && committed.getNow(true);
        }
    }

    /// Creates it for one replica.
    ///
    /// @param formats the format that a node knows, if it is connected
    TermOpening(Group<Entry, Result> group, GroupReplica replica, Function<NodeId, OptionalInt> formats) {
        this.group = group;
        this.replica = replica;
        this.formats = formats;
    }

    /// Opens a term in which this member leads, unless that was done.
    ///
    /// @return completes with whether the command was committed; empty while a member may not know format 2
    Optional<CompletableFuture<Boolean>> open(long term) {
        @Nullable Opening known = latest;
        if (known != null && known.servesFor(term)) {
            return Optional.of(known.committed());
        }
        CompletableFuture<Boolean> committed = new CompletableFuture<>();
        synchronized (this) {
            known = latest;
            if (known != null && known.servesFor(term)) {
                return Optional.of(known.committed());
            } else if (replica.format() == 1 && (group.state().members().isEmpty() || !behind().isEmpty())) {
                return Optional.empty();
            }
            latest = new Opening(term, committed);
        }
        Command advance = new Command.Advance(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
        var unusedStage = group.propose(new Entry(Entry.Origin.NONE, replica.stamp(term), advance))
                .handle((_, failure) -> committed.complete(failure == null));
        return Optional.of(committed);
    }

    /// The members that are not known to read format 2.
    synchronized List<NodeId> behind() {
        return Stream.concat(group.state().members().stream(), joining.stream())
                .map(EngineContext::nodeOf)
                .filter(node -> !knowsFormat2(node))
                .toList();
    }

    private boolean knowsFormat2(NodeId node) {
        formats.apply(node).ifPresent(format -> seen.put(node, format));
        return seen.getOrDefault(node, 1) >= 2;
    }

    /// Whether a member can read the group's log.
    synchronized boolean admits(String member) {
        return (latest == null && replica.format() == 1) || knowsFormat2(EngineContext.nodeOf(member));
    }

    /// Notes a member that gets the log before it is listed, until [#endJoining]. Returns false if it is not admitted.
    synchronized boolean beginJoining(String member) {
        joining = Optional.of(member).filter(this::admits);
        return joining.isPresent();
    }

    synchronized void endJoining() {
        joining = Optional.empty();
    }
}
