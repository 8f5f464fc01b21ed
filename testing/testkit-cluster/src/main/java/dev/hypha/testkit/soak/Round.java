package dev.hypha.testkit.soak;

import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// The fault of one round. It depends only on the seed and the round's number.
///
/// @param fault the kind of fault
/// @param victims the affected nodes; a fault that affects only one node uses the first
/// @param beforeMillis the time of load before the fault
/// @param lastsMillis the time of load during the fault
record Round(Fault fault, List<String> victims, int beforeMillis, int lastsMillis) {
    private static final int BEFORE_MILLIS_MAX = 200;
    private static final int SHORT_MILLIS_MAX = 400;
    private static final int LONG_MILLIS = 2_500;

    /// The kinds of faults.
    enum Fault {
        KILL,
        PAUSE,
        DRAIN,
        RESTART,
        PARTITION,
        ONE_WAY_TO_CLIENT,
        ONE_WAY_FROM_CLIENT,
        RESET
    }

    /// What any round may bring, also a drain: on a busy machine, nodes with short timeouts give each other up.
    static final Set<Trouble> TROUBLES = Set.of(Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS);

    /// The seed of all that is drawn in a round.
    static long seedOf(long seed, int number) {
        return seed * 1_000_003 + number;
    }

    /// Plans a round. One in four pauses or cuts lasts until the affected connections are closed.
    static Round of(long seed, int number, List<String> workers) {
        // unlike Random, it gives different first numbers for similar seeds
        SplittableRandom random = new SplittableRandom(seedOf(seed, number));
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        List<String> shuffled = new ArrayList<>(workers);
        Collections.shuffle(shuffled, random);
        int victims = fault == Fault.PARTITION ? 1 + random.nextInt(Math.max(1, workers.size() / 2)) : 1;
        int before = random.nextInt(BEFORE_MILLIS_MAX);
        int lasts = random.nextInt(4) == 0 ? LONG_MILLIS : random.nextInt(SHORT_MILLIS_MAX);
        return new Round(fault, List.copyOf(shuffled.subList(0, victims)), before, lasts);
    }

    /// The nodes that end in this round.
    Set<String> gone() {
        return EnumSet.of(Fault.KILL, Fault.RESTART, Fault.DRAIN).contains(fault) ? Set.copyOf(victims) : Set.of();
    }

    /// Causes the fault, and lets the cluster recover.
    void run(SoakCluster cluster, String client) throws InterruptedException {
        Thread.sleep(beforeMillis);
        String victim = victims.getFirst();
        switch (fault) {
            case KILL -> cluster.kill(victim);
            case PAUSE -> cluster.pause(victim);
            case DRAIN -> {
                if (!cluster.drain(victim)) {
                    throw new IllegalStateException("the drain of " + victim + " had to cancel calls");
                }
            }
            case RESTART -> {
                cluster.kill(victim);
                cluster.recover();
            }
            case PARTITION -> cluster.partition(victims);
            case ONE_WAY_TO_CLIENT -> cluster.oneWay(victim, client);
            case ONE_WAY_FROM_CLIENT -> cluster.oneWay(client, victim);
            case RESET -> cluster.reset(victim);
        }
        Thread.sleep(lastsMillis);
        cluster.recover();
    }

    @Override
    public String toString() {
        return fault + " of " + String.join(", ", victims) + " after " + beforeMillis + " ms for " + lastsMillis
                + " ms";
    }
}
