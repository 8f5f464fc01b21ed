package dev.hypha.bench.coordination;

import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.InTurns;
import dev.hypha.bench.support.Size;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.EventBus;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topic;
import dev.hypha.local.LocalRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Compares coordination with bare Ratis, etcd and one-way calls. Hypha and Ratis each have three servers and a
/// client in this JVM, connected over loopback, with their logs in the temporary folder.
public final class CoordinationSpeed {
    private static final String VALUE = "v".repeat(32);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Semaphore ARRIVED = new Semaphore(0);

    private final RaftNodes nodes;

    private CoordinationSpeed(RaftNodes nodes) {
        this.nodes = nodes;
    }

    @DistributedFunction
    static void arrive(String value) {
        ARRIVED.release(value.isEmpty() ? 0 : 1);
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        System.setProperty("http.maxConnections", "64");
        singleNode();
        try (RaftNodes nodes = new RaftNodes();
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(nodes.endpoints())
                        .start()) {
            CoordinationSpeed speed = new CoordinationSpeed(nodes);
            speed.events(client);
            speed.consensus(Coordination.of(client).within(MINUTE));
            speed.failover(Coordination.of(client).within(MINUTE));
        }
        System.exit(0); // threads of Ratis' client would linger for a minute
    }

    private static void singleNode() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            Coordination coordination = Coordination.of(runtime);
            Registers<String> registers = coordination.registers("bench", String.class);
            InTurns.measure("single node: write", () -> registers.put("key", VALUE));
            InTurns.measure("single node: read", () -> registers.get("key"));
            InTurns.measure(
                    "single node: lock and release",
                    () -> coordination.lock("bench", MINUTE, MINUTE).close());
        }
    }

    private void events(ClusterRuntime client) throws Exception {
        ClusterRuntime receiver = nodes.get("a");
        Topic<String> topic = Topic.everyone("bench", String.class);
        EventBus bus = Coordination.of(client).events();
        Placement there = Placement.onNode(receiver.self().id());
        try (Subscription _ = Coordination.of(receiver).events().subscribe(topic, CoordinationSpeed::arrive)) {
            // An event reaches only the nodes to which its publisher is connected already.
            await(
                    "the client's connections",
                    () -> client.nodes().stream()
                            .anyMatch(node ->
                                    node.id().equals(receiver.self().id()) && node.state() == NodeInfo.State.ACTIVE));
            InTurns.compare(
                    "event / one-way call",
                    1,
                    () -> {
                        bus.publish(topic, VALUE);
                        awaitArrival();
                    },
                    () -> {
                        client.detach(CoordinationSpeedCalls.arrive(VALUE).on(there));
                        awaitArrival();
                    });
        }
    }

    private static void awaitArrival() throws InterruptedException {
        if (!ARRIVED.tryAcquire(MINUTE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("an event or a one-way call has not arrived within a minute");
        }
    }

    private static void await(String what, Callable<Boolean> isThere) throws Exception {
        for (long begun = System.nanoTime(); !isThere.call(); Thread.sleep(100)) {
            if (System.nanoTime() - begun > MINUTE.toNanos()) {
                throw new IllegalStateException("waited a minute for " + what);
            }
        }
    }

    private void consensus(Coordination coordination) throws Exception {
        Registers<String> registers = coordination.registers("bench", String.class);
        InTurns.Action write = () -> registers.put("key", VALUE);
        InTurns.Action lock = () -> coordination.lock("bench", MINUTE, MINUTE).close();
        try (BareRatis ratis = new BareRatis(nodes.folder())) {
            InTurns.compare("(warm-up)", 8, write, () -> ratis.write(VALUE));
            InTurns.compare("write / Ratis", 1, write, () -> ratis.write(VALUE));
            InTurns.compare("64 writers / Ratis", 64, write, () -> ratis.write(VALUE));
            InTurns.compare("linearizable read / Ratis", 1, () -> registers.get("key"), ratis::read);
            InTurns.compare(
                    "lease read / linearizable read",
                    1,
                    () -> registers.get("key", Reads.LEASE),
                    () -> registers.get("key"));
            InTurns.compare("lock and release / one write of Ratis", 1, lock, () -> ratis.write(VALUE));
        }
        try (Etcd etcd = new Etcd()) {
            if (etcd.start(nodes.folder())) {
                InTurns.compare("lock and release / etcd", 1, lock, etcd::lockAndUnlock);
                onEtcd(etcd);
            } else {
                System.out.println("etcd is not installed, so that comparison is skipped");
            }
        }
    }

    /// A client writes through one worker whose log is in etcd.
    private static void onEtcd(Etcd etcd) throws Exception {
        try (ClusterRuntime worker = ClusterRuntime.builder()
                        .node("on-etcd")
                        .listen("tcp://127.0.0.1:0")
                        .coordination(Map.of("algorithm", "etcd", "etcd.endpoints", etcd.leader()))
                        .start();
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(worker.endpoint().stream().toList())
                        .start()) {
            Registers<String> registers = Coordination.of(client).within(MINUTE).registers("bench", String.class);
            InTurns.Action write = () -> registers.put("key", VALUE);
            InTurns.compare("(warm-up)", 8, write, () -> etcd.transact(VALUE));
            InTurns.compare("write on etcd / bare transaction", 1, write, () -> etcd.transact(VALUE));
            InTurns.compare("64 writers on etcd / bare transactions", 64, write, () -> etcd.transact(VALUE));
        }
    }

    private void failover(Coordination coordination) throws Exception {
        List<Long> millis = new ArrayList<>();
        for (int round = 0; round < Size.of(5, 1); round++) {
            String leader = coordination.topology().leader().orElseThrow().name();
            long begun = System.nanoTime();
            Thread killing = Thread.ofPlatform().start(() -> nodes.kill(leader));
            Thread.sleep(200); // its connections are gone by now, and its threads take longer
            coordination.registers("bench", String.class).put("key", VALUE);
            millis.add((System.nanoTime() - begun) / 1_000_000);
            killing.join();
            nodes.startAll();
            await(
                    "equal replicas after the return of " + leader,
                    () -> coordination.check().consistent());
        }
        System.out.println("first write after a killed leader, in ms (election timeout 1000): " + millis);
    }
}
