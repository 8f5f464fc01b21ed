package dev.hypha.testkit.soak;

import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import dev.hypha.testkit.internal.mix.CallHistory;
import dev.hypha.testkit.internal.mix.Checker;
import dev.hypha.testkit.internal.mix.Circumstances;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.EventFiles;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.testkit.internal.mix.MixHost;
import dev.hypha.testkit.internal.mix.Plan;
import dev.hypha.testkit.internal.mix.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Collects the events of mixes from all nodes, gives them to the [Checker] when the calls have ended, and counts them.
final class Ledger implements AutoCloseable {
    /// Detached calls of a lost caller may wait for a minute.
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final int MIXES_KEPT = 20;
    private static final int POLL_MILLIS = 20;
    private static final int POLL_MILLIS_MAX = 1_000;

    /// What may still come true while calls are under way.
    private static final Set<Invariant> ONLY_AT_REST =
            EnumSet.of(Invariant.ONE_OUTCOME, Invariant.DETACHED, Invariant.NOTHING_HELD);

    /// What a start can break long after its round.
    private static final Set<Invariant> FOR_EVER = EnumSet.of(Invariant.AT_MOST_ONCE, Invariant.MAY_HAVE_RUN);

    /// The new events of all ledgers by seed, as a JVM has one host.
    private static final Map<Long, Queue<CallEvent>> ARRIVED = new ConcurrentHashMap<>();

    private static final MixHost HOST =
            (seed, event) -> Optional.ofNullable(ARRIVED.get(seed)).ifPresent(queue -> queue.add(event));

    private final Optional<EventFiles> files;
    private final Duration patience;
    private final Deque<Checked> recent = new ArrayDeque<>();
    private final CallCounts counts = new CallCounts();

    private record Checked(Mix mix, List<CallEvent> events, Function<CallHistory, Circumstances> touching) {}

    Ledger(Optional<EventFiles> files, Duration patience) {
        this.files = files;
        this.patience = patience;
        MixHost.install(HOST);
    }

    /// A ledger for nodes of this JVM.
    static Ledger inMemory() {
        return new Ledger(Optional.empty(), PATIENCE);
    }

    /// A ledger that also reads the folder that workers have in [EventFiles#VARIABLE].
    static Ledger inFiles(Path folder) {
        return new Ledger(Optional.of(new EventFiles(folder)), PATIENCE);
    }

    /// Draws a mix, and collects its events from now on. It has no [Feature#LONG], which only serves to judge times.
    Mix open(long seed, Feature... without) {
        for (RandomGenerator random = new SplittableRandom(seed); ; ) {
            Mix mix = Mix.of(random.nextLong());
            if (!mix.used().contains(Feature.LONG)
                    && Collections.disjoint(mix.used(), List.of(without))
                    && ARRIVED.putIfAbsent(mix.seed(), new ConcurrentLinkedQueue<>()) == null) {
                return mix;
            }
        }
    }

    /// Waits until the calls of a mix have ended, and checks them and the late events of earlier mixes.
    ///
    /// @param gone the nodes that may have ended before they reported all events
    /// @return a line for each violation
    List<String> balance(Mix mix, Set<Trouble> troubles, Set<String> gone, Leaks leaks)
            throws IOException, InterruptedException {
        return balance(mix, _ -> troubles, gone, leaks);
    }

    /// Likewise, if some troubles have touched only some calls.
    List<String> balance(Mix mix, Function<Plan, Set<Trouble>> troubles, Set<String> gone, Leaks leaks)
            throws IOException, InterruptedException {
        Checked round = new Checked(
                mix,
                new ArrayList<>(),
                call -> new Circumstances(withAvoidedNodes(troubles.apply(call.plan())), gone, List.of()));
        List<Violation> found = checkAtRest(round, leaks);
        for (Checked earlier : recent) {
            if (collect(earlier)) {
                check(earlier)
                        .filter(each -> FOR_EVER.contains(each.invariant()))
                        .forEach(found::add);
            }
        }
        counts.add(CallHistory.of(mix, round.events).values());
        keep(round);
        return found.stream().map(Violation::describe).toList();
    }

    private List<Violation> checkAtRest(Checked round, Leaks leaks) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        for (int pause = POLL_MILLIS; ; pause = Math.min(pause + POLL_MILLIS, POLL_MILLIS_MAX)) {
            Thread.sleep(pause);
            List<Violation> found = new ArrayList<>(leaks.find());
            if (files.isPresent()) {
                files.get().readInto(HOST);
            }
            boolean busy = collect(round) || !found.isEmpty();
            boolean late = System.nanoTime() - begun > patience.toNanos();
            if (late || !busy) {
                found.addAll(0, check(round).toList());
                if (late || found.stream().noneMatch(each -> ONLY_AT_REST.contains(each.invariant()))) {
                    return found;
                }
            }
        }
    }

    /// @return whether there were new events
    private static boolean collect(Checked round) {
        Queue<CallEvent> arrived = Objects.requireNonNull(ARRIVED.get(round.mix.seed()));
        return round.events.addAll(
                Stream.generate(arrived::poll).takeWhile(Objects::nonNull).toList());
    }

    /// The logs of real nodes are not read, so only the simulation checks that a dropped call is in them.
    private static Stream<Violation> check(Checked round) {
        return Checker.check(CallHistory.of(round.mix, round.events), round.touching).stream()
                .filter(each ->
                        !(each.invariant() == Invariant.DETACHED && each.kind().contains("logged")));
    }

    /// Keeps only what [#FOR_EVER] needs, as a soak of hours judges the growth of its heap.
    private void keep(Checked round) {
        round.events.removeIf(each ->
                !EnumSet.of(Kind.SPAWNED, Kind.STARTED, Kind.FAILED_UNRUN).contains(each.kind()));
        recent.add(round);
        if (recent.size() > MIXES_KEPT) {
            ARRIVED.remove(recent.remove().mix.seed());
        }
    }

    CallCounts counts() {
        return counts;
    }

    @Override
    public void close() {
        recent.forEach(each -> ARRIVED.remove(each.mix.seed()));
    }

    /// The callers outlive the rounds, and the planned exceptions of many calls may pile up on one worker by chance.
    private static Set<Trouble> withAvoidedNodes(Set<Trouble> troubles) {
        Set<Trouble> all = EnumSet.of(Trouble.AVOIDED_NODE);
        all.addAll(troubles);
        return all;
    }
}
