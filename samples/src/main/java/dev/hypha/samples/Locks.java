package dev.hypha.samples;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.samples.workers.CoordinatedWorkers;
import dev.hypha.samples.workers.QuietLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Three processes add to one counter under a lock, while the holder is paused or killed again and again.
///
/// Look at [#count]. A paused holder continues later as if nothing had happened, and writes a total that is out of
/// date. Only the token in the write's condition stops it: run with `--unfenced` to see updates get lost.
final class Locks {
    private static final String LOCK = "sample/counter";
    private static final Duration TTL = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int NODES = 3;
    private static final int EACH = 20;
    private static final int FAULTS = 3;

    private Locks() {}

    /// Adds 1 until this worker has done its share. Its progress is stored with the total, so it can run again.
    ///
    /// @return how many of its writes were refused
    @DistributedFunction(idempotent = true)
    static int count(String worker, boolean fenced) throws InterruptedException {
        Coordination coordination = Coordination.current().within(PATIENCE);
        Registers<Integer> counts = coordination.registers("sample", Integer.class);
        int refused = 0;
        while (true) {
            try (Hold hold = coordination.lock(LOCK, TTL, PATIENCE)) {
                int own = read(counts, worker);
                if (own == EACH) {
                    return refused;
                }
                int total = read(counts, "total");
                Thread.sleep(100); // the work
                Condition held = fenced ? hold.condition() : Condition.always();
                coordination.commit(
                        List.of(counts.putting("total", total + 1, held), counts.putting(worker, own + 1, held)));
            } catch (CoordinationException e) {
                if (e.kind() != CoordinationException.Kind.NOT_HELD) {
                    throw e;
                }
                refused++;
            }
        }
    }

    private static int read(Registers<Integer> counts, String key) throws InterruptedException {
        return counts.get(key).map(Versioned::value).orElse(0);
    }

    public static void main(String[] arguments) throws Exception {
        List<String> rest = new ArrayList<>(List.of(arguments));
        boolean fenced = !rest.remove("--unfenced");
        boolean onEtcd = rest.size() == 2 && rest.getFirst().equals("--etcd");
        if (!onEtcd && !rest.isEmpty()) {
            System.out.println("Usage: hypha sample locks [--unfenced] [--etcd http://127.0.0.1:2379]");
            System.exit(rest.getFirst().matches("-h|--help") ? 0 : 2);
        }
        QuietLog.errors();
        System.out.println(
                "Starting three nodes " + (onEtcd ? "on etcd, with keys below hypha-sample/" : "with Raft") + " ...");
        int reached;
        try (CoordinatedWorkers workers = onEtcd
                ? CoordinatedWorkers.withEtcd("locks", NODES, rest.getLast())
                : CoordinatedWorkers.withRaft("locks", NODES)) {
            reached = run(workers, fenced);
        } catch (CoordinationException e) {
            System.out.println(e.getMessage());
            reached = 0;
        }
        System.out.println("expected " + NODES * EACH + ", reached " + reached);
        if (reached != NODES * EACH) {
            System.exit(1);
        }
    }

    private static int run(CoordinatedWorkers workers, boolean fenced) throws IOException, InterruptedException {
        Coordination coordination = Coordination.of(workers.client()).within(PATIENCE);
        Registers<Integer> counts = coordination.registers("sample", Integer.class);
        // An etcd keeps the counts of an earlier run.
        Coordination.of(workers.client())
                .within(Duration.ofSeconds(30))
                .registers("sample", Integer.class)
                .deleteAll("");
        List<JoinHandle<Integer>> counters = workers.names().stream()
                .map(name -> workers.client()
                        .spawn(LocksCalls.count(name, fenced)
                                .on(Placement.onNode(new NodeId(name)))
                                .retrying(RetryPolicy.upTo(20))))
                .toList();
        for (int fault = 0; fault < FAULTS; fault++) {
            awaitProgress(counts);
            for (LockInfo lock : coordination.locks()) {
                String holder = lock.holder().node().name();
                // The kill comes last, because the others may finish while its node restarts.
                boolean kills = fault == FAULTS - 1;
                System.out.printf(
                        "at %d, %s holds token %d and is %s%n",
                        read(counts, "total"), holder, lock.token(), kills ? "killed" : "paused");
                if (kills) {
                    workers.killAndRestart(holder);
                } else {
                    workers.named(holder).pause();
                    awaitProgress(counts);
                    workers.named(holder).resume();
                }
            }
        }
        int refused = 0;
        for (JoinHandle<Integer> each : counters) {
            refused += each.join();
        }
        System.out.println("writes that were refused because of their token: " + refused);
        return read(counts, "total");
    }

    /// Waits for three more increments, but not for ever: the others may have finished.
    private static void awaitProgress(Registers<Integer> counts) throws InterruptedException {
        int before = read(counts, "total");
        for (int look = 0; look < 200 && read(counts, "total") < before + 3; look++) {
            Thread.sleep(30);
        }
    }
}
