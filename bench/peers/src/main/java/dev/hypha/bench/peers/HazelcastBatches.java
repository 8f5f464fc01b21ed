package dev.hypha.bench.peers;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import dev.hypha.bench.batches.BatchSystem;
import dev.hypha.bench.batches.Hashing;
import dev.hypha.bench.support.Figures;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Members of Hazelcast with its default executor, and a client that leaves the choice of a member to Hazelcast.
public final class HazelcastBatches implements BatchSystem {
    private static final String CLUSTER = "batches";

    private @Nullable IExecutorService executor;

    private record Hash(int seed, int units) implements Callable<Long> {
        @Override
        public Long call() throws NoSuchAlgorithmException {
            return Hashing.hash(seed, units);
        }
    }

    private static final class HashSerializer implements StreamSerializer<Hash> {
        @Override
        public int getTypeId() {
            return 100;
        }

        @Override
        public void write(ObjectDataOutput out, Hash hash) throws IOException {
            out.writeInt(hash.seed());
            out.writeInt(hash.units());
        }

        @Override
        public Hash read(ObjectDataInput in) throws IOException {
            return new Hash(in.readInt(), in.readInt());
        }
    }

    /// Starts nothing yet.
    public HazelcastBatches() {}

    @Override
    public String name() {
        return "hazelcast";
    }

    @Override
    public List<String> jvmOptions() {
        return new HazelcastCalls().jvmOptions();
    }

    @Override
    public void serve(int port, int firstPort) {
        Config config = HazelcastCalls.config(port, firstPort).setClusterName(CLUSTER);
        config.getSerializationConfig().addSerializerConfig(serializer());
        var _ = Hazelcast.newHazelcastInstance(config);
    }

    @Override
    public void connect(List<Integer> ports) {
        executor = client(
                        CLUSTER, ports.stream().map(port -> "127.0.0.1:" + port).toList(), serializer())
                .getExecutorService("batches");
    }

    static HazelcastInstance client(String cluster, List<String> members, SerializerConfig serializer) {
        ClientConfig config = new ClientConfig().setClusterName(cluster).setProperty("hazelcast.logging.type", "none");
        config.getMetricsConfig().setEnabled(false);
        config.getSerializationConfig().addSerializerConfig(serializer);
        config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        members.forEach(config.getNetworkConfig()::addAddress);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        Figures.check(
                "the number of members",
                members.size(),
                client.getCluster().getMembers().size());
        return client;
    }

    private static SerializerConfig serializer() {
        return new SerializerConfig().setTypeClass(Hash.class).setImplementation(new HashSerializer());
    }

    @Override
    public Future<Long> hash(int seed, int units) {
        return Objects.requireNonNull(executor).submit(new Hash(seed, units));
    }
}
