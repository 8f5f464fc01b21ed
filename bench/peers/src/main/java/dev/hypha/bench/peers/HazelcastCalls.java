package dev.hypha.bench.peers;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import dev.hypha.bench.calls.CallSystem;
import dev.hypha.bench.calls.Payload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Two members of Hazelcast and its executor, with serializers written by hand.
public final class HazelcastCalls implements CallSystem.Peer {
    private static final String HOST = "127.0.0.1";

    private @Nullable IExecutorService executor;
    private @Nullable Member server;

    private record Add(int a, int b) implements Callable<Integer> {
        @Override
        public Integer call() {
            return a + b;
        }
    }

    private record Echo(Payload payload) implements Callable<Payload> {
        @Override
        public Payload call() {
            return payload;
        }
    }

    private interface Writing<T> {
        void write(ObjectDataOutput out, T value) throws IOException;
    }

    private interface Reading<T> {
        T read(ObjectDataInput in) throws IOException;
    }

    private record Serializer<T>(int id, Class<T> type, Writing<T> writing, Reading<T> reading)
            implements StreamSerializer<T> {
        @Override
        public int getTypeId() {
            return id;
        }

        @Override
        public void write(ObjectDataOutput out, T value) throws IOException {
            writing.write(out, value);
        }

        @Override
        public T read(ObjectDataInput in) throws IOException {
            return reading.read(in);
        }
    }

    /// Starts nothing yet.
    public HazelcastCalls() {}

    @Override
    public String name() {
        return "hazelcast";
    }

    /// Those that its manual asks for. With a common pool of one thread it would start a thread for each completion.
    @Override
    public List<String> jvmOptions() {
        return List.of(
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                "--add-modules=java.se",
                "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.management/sun.management=ALL-UNNAMED",
                "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");
    }

    @Override
    public void serve(int port, Path folder) {
        var _ = Hazelcast.newHazelcastInstance(config(port, port));
    }

    @Override
    public void connect(int port, Path folder) {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config(0, port));
        executor = member.getExecutorService("calls");
        server = member.getCluster().getMembers().stream()
                .filter(each -> !each.localMember())
                .findAny()
                .orElseThrow();
    }

    static Config config(int port, int seed) {
        Config config = new Config()
                .setClusterName("bench-" + seed)
                .setProperty("hazelcast.logging.type", "none")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getMetricsConfig().setEnabled(false);
        NetworkConfig network = config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface(HOST);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember(HOST + ":" + seed);
        List.of(
                        new Serializer<>(1, Payload.class, HazelcastCalls::write, HazelcastCalls::read),
                        new Serializer<>(
                                2, Echo.class, (out, echo) -> write(out, echo.payload), in -> new Echo(read(in))),
                        new Serializer<>(
                                3, Add.class, HazelcastCalls::write, in -> new Add(in.readInt(), in.readInt())))
                .forEach(each -> config.getSerializationConfig()
                        .addSerializerConfig(
                                new SerializerConfig().setTypeClass(each.type).setImplementation(each)));
        return config;
    }

    private static void write(ObjectDataOutput out, Add add) throws IOException {
        out.writeInt(add.a);
        out.writeInt(add.b);
    }

    private static void write(ObjectDataOutput out, Payload payload) throws IOException {
        out.writeLong(payload.id());
        out.writeString(payload.name());
        out.writeByteArray(payload.body());
    }

    private static Payload read(ObjectDataInput in) throws IOException {
        return new Payload(
                in.readLong(), Objects.requireNonNull(in.readString()), Objects.requireNonNull(in.readByteArray()));
    }

    @Override
    public CompletableFuture<Integer> add(int a, int b) {
        return submit(new Add(a, b));
    }

    @Override
    public CompletableFuture<Payload> echo(long id, String name, byte[] body) {
        return submit(new Echo(new Payload(id, name, body)));
    }

    private <T> CompletableFuture<T> submit(Callable<T> task) {
        return (CompletableFuture<T>)
                Objects.requireNonNull(executor).submitToMember(task, Objects.requireNonNull(server));
    }
}
