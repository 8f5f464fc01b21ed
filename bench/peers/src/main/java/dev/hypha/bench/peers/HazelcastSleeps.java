package dev.hypha.bench.peers;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import dev.hypha.bench.network.Host;
import dev.hypha.bench.network.SleepSystem;
import dev.hypha.bench.network.Sleeping;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Members of Hazelcast whose executor has a thread for each processor, and a client that leaves the choice of a member
/// to Hazelcast.
public final class HazelcastSleeps implements SleepSystem {
    private static final String NAME = "sleeps";

    private @Nullable IExecutorService executor;

    private record Hold(int number, int millis) implements Callable<Integer> {
        @Override
        public Integer call() throws InterruptedException {
            return Sleeping.hold(number, millis);
        }
    }

    private static final class HoldSerializer implements StreamSerializer<Hold> {
        @Override
        public int getTypeId() {
            return 100;
        }

        @Override
        public void write(ObjectDataOutput out, Hold hold) throws IOException {
            out.writeInt(hold.number());
            out.writeInt(hold.millis());
        }

        @Override
        public Hold read(ObjectDataInput in) throws IOException {
            return new Hold(in.readInt(), in.readInt());
        }
    }

    /// Starts nothing yet.
    public HazelcastSleeps() {}

    @Override
    public String name() {
        return "hazelcast";
    }

    @Override
    public List<String> jvmOptions() {
        return new HazelcastCalls().jvmOptions();
    }

    @Override
    public void serve(Host self, Host first, int processors) {
        Config config = HazelcastCalls.config(self.port(), first.publicPort()).setClusterName(NAME);
        NetworkConfig network = config.getNetworkConfig().setPublicAddress(self.publicAddress());
        network.getInterfaces().setInterfaces(List.of(self.address()));
        network.getJoin().getTcpIpConfig().setMembers(List.of(first.publicAddress()));
        // This only shortens the start.
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getExecutorConfig(NAME).setPoolSize(processors);
        config.getSerializationConfig().addSerializerConfig(serializer());
        var _ = Hazelcast.newHazelcastInstance(config);
    }

    @Override
    public void connect(List<Host> hosts) {
        executor = HazelcastBatches.client(
                        NAME, hosts.stream().map(Host::publicAddress).toList(), serializer())
                .getExecutorService(NAME);
    }

    private static SerializerConfig serializer() {
        return new SerializerConfig().setTypeClass(Hold.class).setImplementation(new HoldSerializer());
    }

    @Override
    public long run(int calls, int millis) throws InterruptedException, ExecutionException {
        IExecutorService members = Objects.requireNonNull(executor);
        List<Future<Integer>> futures = IntStream.range(0, calls)
                .mapToObj(number -> members.submit(new Hold(number, millis)))
                .toList();
        long sum = 0;
        for (Future<Integer> each : futures) {
            sum += each.get();
        }
        return sum;
    }
}
