package dev.hypha.simulation.scenario;

import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.core.FencePolicy;
import dev.hypha.core.Node;
import dev.hypha.core.NodeOptions;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.transport.internal.SimulatedLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Injects faults one after the other, and notes in the journal what each excuses.
final class Faults {
    private enum Fault {
        RESET,
        BREAK_IN_FRAME,
        HALF_OPEN,
        HOLD,
        OUTAGE,
        RENEW,
        SUSPECT,
        DECLARE_DEAD,
        ANSWER_LATE,
        SPLIT,
        KILL,
        DRAIN,
        CUT_OFF,
        TAINT,
        FENCE
    }

    /// Longer than a thread of a node may wait, and shorter than the patience of pings.
    private static final Duration LONG_HOLD = Duration.ofMillis(1_500);

    private final Scheduler scheduler = Scheduler.current();
    private final List<Fault> choices = new ArrayList<>(List.of(Fault.values()));
    private final RandomGenerator random;
    private final Cluster cluster;
    private final Journal journal;

    Faults(Cluster cluster, Journal journal, Mix mix, RandomGenerator random) {
        choices.addAll(List.of(Fault.HALF_OPEN, Fault.ANSWER_LATE)); // the two sides then disagree, which is hardest
        if (mix.used().contains(Feature.LARGE_RESULTS)) { // only both together fill a connection's queue
            choices.addAll(Collections.nCopies(choices.size(), Fault.HOLD));
        }
        if (mix.stressed().containsAll(List.of(Feature.RETRIES, Feature.CHECKPOINTS))) { // a drain moves only these
            choices.addAll(Collections.nCopies(choices.size(), Fault.DRAIN));
        }
        if (cluster.shape.grace().isZero()) {
            choices.removeAll(List.of(Fault.BREAK_IN_FRAME, Fault.OUTAGE));
        } else {
            choices.addAll(List.of(Fault.BREAK_IN_FRAME, Fault.BREAK_IN_FRAME, Fault.OUTAGE, Fault.OUTAGE));
        }
        this.cluster = cluster;
        this.journal = journal;
        this.random = random;
    }

    void injectOne() throws InterruptedException {
        pause();
        Fault fault = anyOf(choices);
        if (cluster.workersUp().isEmpty()) {
            return;
        }
        NodeProcess victim = anyOf(
                switch (fault) {
                    case RESET, BREAK_IN_FRAME, HALF_OPEN, HOLD, OUTAGE, RENEW, DECLARE_DEAD, KILL -> cluster.up();
                    default -> cluster.workersUp();
                });
        scheduler.trace().add(() -> "FAULT " + fault + " " + victim.name);
        scheduler.stalls().expectFault();
        switch (fault) {
            case RESET -> {
                noteBreak(victim.name);
                reset(victim);
            }
            case BREAK_IN_FRAME -> {
                noteBreak(victim.name);
                for (int times = random.nextInt(1, 4); times > 0; times--) {
                    for (SimulatedLink link : victim.transport.links()) {
                        (random.nextBoolean() ? link : link.peer())
                                .breakAfter(random.nextLong(1, 2L << random.nextInt(4, 18)));
                    }
                    pause();
                }
            }
            case OUTAGE -> outage(victim);
            case HALF_OPEN -> breakLinks(victim, link -> link.breakOff(random.nextBoolean()));
            case HOLD -> hold(victim.node.id().name());
            case RENEW -> victim.transport.links().forEach(SimulatedLink::renew);
            case SUSPECT -> suspect(victim.node.id());
            case DECLARE_DEAD -> declareDead(victim.node.id());
            case ANSWER_LATE -> answerLate(victim.node.id());
            case SPLIT -> split(victim, anyOf(cluster.up()));
            case KILL -> kill(victim);
            case DRAIN -> leave(victim, Cluster.PATIENCE);
            case CUT_OFF -> {
                journal.incidents.add(victim.name, Trouble.CUT_OFF);
                leave(victim, Mix.moment(random));
            }
            case TAINT ->
                ban(
                        Trouble.TAINT,
                        victim,
                        node -> node.taints(List.of(Taint.noExecute("fault"))),
                        node -> node.taints(List.of()));
            case FENCE ->
                ban(Trouble.FENCE, victim, node -> node.fence("a fault", FencePolicy.IDEMPOTENT_ONLY), Node::unfence);
        }
    }

    private void breakLinks(NodeProcess victim, Consumer<SimulatedLink> how) {
        journal.incidents.add(victim.name, Trouble.BROKEN_CONNECTION);
        victim.transport.links().forEach(how);
    }

    static void reset(NodeProcess victim) {
        for (SimulatedLink link : victim.transport.links()) {
            link.breakOff(false);
            link.peer().breakOff(false);
        }
    }

    /// With a grace, a break that both sides notice excuses nothing, unless another fault delays its end.
    private void noteBreak(String process) {
        if (cluster.shape.grace().isZero()) {
            journal.incidents.add(process, Trouble.BROKEN_CONNECTION);
        } else {
            journal.incidents.addResumable(process);
        }
    }

    /// Takes the network from a node for seconds, which may be more than the grace.
    private void outage(NodeProcess victim) throws InterruptedException {
        NodeId id = victim.node.id();
        Duration time = Duration.ofMillis(random.nextInt(500, 8_000));
        journal.incidents.add(victim.name, Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS, Trouble.SILENCE);
        if (!cluster.shape.grace().equals(Shape.AMPLE_GRACE)) {
            journal.incidents.add(victim.name, Trouble.NO_WORKER);
        }
        hold(id.name(), time);
        if (random.nextBoolean()) {
            reset(victim);
        }
        pause();
        cluster.tellOthers(id, peers -> peers.dead(id, "it did not answer in time"));
        Thread.sleep(time);
        cluster.tellOthers(id, peers -> peers.alive(id));
    }

    private void hold(String node) {
        boolean isLong = !journal.incidents.has(Trouble.SILENCE) && random.nextBoolean();
        Duration time = isLong ? LONG_HOLD : Mix.moment(random);
        if (isLong) {
            journal.incidents.add(node, Trouble.SILENCE);
        }
        if (isLong && cluster.shape.realMembership()) { // whose earliest verdict comes a little sooner
            journal.incidents.add(node, Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS);
        }
        hold(node, time);
    }

    private void hold(String node, Duration time) {
        int directions = random.nextInt(3);
        if (directions != 0) {
            cluster.network.holdInbound(node, time);
        }
        if (directions != 1) {
            cluster.network.holdOutbound(node, time);
        }
        scheduler
                .trace()
                .add(() -> "holds " + List.of("outbound", "inbound", "all").get(directions) + " bytes for " + time);
    }

    private void suspect(NodeId node) {
        journal.incidents.add(node.name(), Trouble.CHANGED_WORKERS);
        cluster.tellOthers(node, peers -> peers.suspect(node));
    }

    /// Gives a wrong verdict on a node whose connections are in use. Real membership needs silence for that.
    private void declareDead(NodeId node) throws InterruptedException {
        journal.incidents.add(node.name(), Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS);
        if (cluster.shape.realMembership()) {
            Duration silence = Duration.ofMillis(random.nextInt(1_200, 2_800));
            journal.incidents.add(node.name(), Trouble.SILENCE);
            cluster.network.holdOutbound(node.name(), silence);
            Thread.sleep(silence);
        }
        cluster.tellOthers(node, peers -> peers.dead(node, "it did not answer in time"));
        pause();
        cluster.tellOthers(node, peers -> peers.alive(node));
    }

    /// Declares a silent node dead, just as all that it has sent meanwhile arrives.
    private void answerLate(NodeId node) throws InterruptedException {
        Duration silence = Duration.ofMillis(random.nextInt(5, 60));
        Thread.sleep(1); // so that calls have reached its queue
        cluster.network.holdOutbound(node.name(), silence.plusMillis(1));
        Thread.sleep(silence);
        scheduler.stalls().stallSoon();
        declareDead(node);
    }

    /// Lets two nodes declare each other dead, before any other has noticed something.
    private void split(NodeProcess one, NodeProcess other) {
        if (one.equals(other) || cluster.shape.realMembership()) {
            return;
        }
        journal.incidents.add(one.name, Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS);
        journal.incidents.add(other.name, Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS);
        one.act(node -> node.peers().dead(other.node.id(), "it did not answer in time"));
        other.act(node -> node.peers().dead(one.node.id(), "it did not answer in time"));
        pause();
        one.act(node -> node.peers().alive(other.node.id()));
        other.act(node -> node.peers().alive(one.node.id()));
    }

    private void kill(NodeProcess victim) throws InterruptedException {
        long start = System.nanoTime();
        NodeId id = victim.node.id();
        journal.incidents.add(victim.name, Trouble.BROKEN_CONNECTION, Trouble.CHANGED_WORKERS);
        journal.killed.add(victim.name);
        victim.kill(random.nextInt(4) == 0);
        boolean isBack = restartMostly(victim, start);
        pause();
        cluster.tellOthers(
                id,
                isBack
                        ? peers -> peers.restarted(id, victim.node.startedAtMillis())
                        : peers -> peers.dead(id, "it was killed"));
    }

    private void leave(NodeProcess victim, Duration timeout) throws InterruptedException {
        journal.incidents.add(victim.name, Trouble.CHANGED_WORKERS, Trouble.CLOSED_CALLER);
        long start = System.nanoTime();
        var _ = victim.leave(timeout);
        // The pauses between attempts to connect grow, so a node is missed for up to twice as long as it is away.
        if (cluster.workersUp().isEmpty()
                && System.nanoTime() - start
                        > NodeOptions.DEFAULT.placementTimeout().toNanos() / 2) {
            journal.incidents.addSince(start, victim.name, Trouble.NO_WORKER);
        }
        var _ = restartMostly(victim, start);
    }

    private boolean restartMostly(NodeProcess gone, long sinceNanos) throws InterruptedException {
        Thread.sleep(1); // the time of its start tells a process from its predecessor
        pause();
        boolean wasLast = cluster.workersUp().isEmpty();
        if (gone.name.equals(Cluster.CLIENT) || random.nextInt(wasLast ? 12 : 3) == 0) {
            scheduler.trace().add(() -> gone.name + " stays away");
            if (wasLast) {
                journal.incidents.addSince(sinceNanos, gone.name, Trouble.NO_WORKER);
            }
            return false;
        }
        cluster.start(gone.name + "'");
        return true;
    }

    private void ban(Trouble kind, NodeProcess victim, Consumer<Node> raise, Consumer<Node> lift) {
        journal.incidents.add(victim.name, kind);
        victim.act(raise);
        long from = System.nanoTime();
        pause();
        journal.bans.add(new Journal.Ban(kind, victim.name, from, System.nanoTime()));
        scheduler.trace().add(() -> "lifts the " + kind);
        victim.act(lift);
    }

    private void pause() {
        journal.awaitChance(Mix.moment(random));
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
