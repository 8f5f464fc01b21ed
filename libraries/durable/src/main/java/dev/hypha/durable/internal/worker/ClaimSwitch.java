package dev.hypha.durable.internal.worker;

import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.durable.internal.store.DurableStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Decides which durable calls the workers of an application claim. Its framework binds one to all its nodes. A worker
/// without one claims all. Thread safe.
public final class ClaimSwitch {
    /// A program that submits very many calls while it starts gets them in this window.
    private static final int SUBMITTED_MAX = 1000;

    private final Supplier<State> state;
    private final SequencedSet<String> submitted = new LinkedHashSet<>();

    /// How many threads wait for each id.
    private final Map<String, Integer> awaited = new HashMap<>();

    private final Set<Dependency> dependencies = new HashSet<>();

    /// A workflow that waits in memory for a call which is not its step.
    private record Dependency(long parent, String id) {}

    /// Where the application is in its life.
    public enum State {
        /// Only its own calls start: those that it has submitted, and those that it waits for.
        STARTING,
        /// All calls start.
        READY,
        /// Only the calls start that it waits for, as it could not go on otherwise.
        STOPPING
    }

    /// Ends a wait.
    public interface Wait extends AutoCloseable {
        @Override
        void close();
    }

    /// @param state asked before each claim
    public ClaimSwitch(Supplier<State> state) {
        this.state = state;
    }

    public static ClaimSwitch of(CallHost node) {
        return node.bound(ClaimSwitch.class).orElseGet(() -> new ClaimSwitch(() -> State.READY));
    }

    public boolean claimsAll() {
        return state.get() == State.READY;
    }

    /// Notes a call before it is stored.
    public void submits(String id) {
        if (state.get() == State.STARTING) {
            synchronized (this) {
                submitted.add(id);
            }
        }
    }

    /// Notes a wait for a call. It counts also if the application begins to close only meanwhile.
    public synchronized Wait await(String id) {
        awaited.merge(id, 1, Integer::sum);
        return () -> endWait(id);
    }

    private synchronized void endWait(String id) {
        awaited.computeIfPresent(id, (_, threads) -> threads == 1 ? null : threads - 1);
    }

    /// Notes the wait of a workflow, which counts only if that is one of the process's own calls.
    public synchronized Wait awaitIn(long parent, String id) {
        Dependency dependency = new Dependency(parent, id);
        dependencies.add(dependency);
        return () -> endWait(dependency);
    }

    private synchronized void endWait(Dependency dependency) {
        dependencies.remove(dependency);
    }

    /// The numbers of the unfinished calls that may start while not all may: the process's own, their steps and
    /// compensations, and what must end before they can.
    long[] ownCalls(DurableStore store) {
        List<String> started = submittedIds();
        Set<Long> own = new HashSet<>();
        if (!started.isEmpty()) {
            List<String> ended = store.claims().endedAmong(started);
            if (!ended.isEmpty() && store.claims().compensationsOf(ended).isEmpty()) {
                forget(ended);
            }
            LongStream.of(withStepsAndCompensations(started, store)).forEach(own::add);
        }
        Set<String> known = new HashSet<>();
        for (List<String> next = awaitedIds(own); known.addAll(next); ) {
            long[] found = withStepsAndCompensations(next, store);
            LongStream.of(found).forEach(own::add);
            next = Stream.concat(awaitedIds(own).stream(), store.claims().aheadInLanes(found).stream())
                    .filter(id -> !known.contains(id))
                    .toList();
        }
        return own.stream().mapToLong(Long::longValue).toArray();
    }

    private static long[] withStepsAndCompensations(List<String> ids, DurableStore store) {
        return store.claims()
                .unfinishedWithSteps(Stream.concat(ids.stream(), store.claims().compensationsOf(ids).stream())
                        .toList());
    }

    private synchronized List<String> submittedIds() {
        if (state.get() != State.STARTING) {
            submitted.clear();
        }
        return submitted.stream().limit(SUBMITTED_MAX).toList();
    }

    private synchronized List<String> awaitedIds(Set<Long> own) {
        return Stream.concat(
                        awaited.keySet().stream(),
                        dependencies.stream()
                                .filter(each -> own.contains(each.parent))
                                .map(Dependency::id))
                .toList();
    }

    private synchronized void forget(List<String> ended) {
        ended.forEach(submitted::remove);
    }
}
