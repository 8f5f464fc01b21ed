package dev.hypha.coordination.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Topic;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.internal.server.GroupReplica;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// A node or client in a process of its own. It carries out the lines of its input, and ends with the input.
final class TrialNode {
    static final Topic<Long> TOPIC = Topic.everyone("numbers", Long.class);

    private final ClusterRuntime runtime;
    private final Coordination coordination;
    private final AtomicLong lastEvent = new AtomicLong();
    private Hold hold;
    private long count;

    private TrialNode(ClusterRuntime runtime) {
        this.runtime = runtime;
        this.coordination = Coordination.of(runtime).within(Duration.ofMinutes(1));
    }

    public static void main(String[] arguments) throws Exception {
        TrialNode node = new TrialNode(ClusterRuntime.builder()
                .config(ClusterConfig.load(Path.of(arguments[0]), Map.of()))
                .start());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Object answer;
            try {
                answer = node.obey(line.split(" ", -1));
            } catch (CoordinationException e) {
                answer = e.kind();
            }
            System.out.println("=" + answer);
        }
        Runtime.getRuntime().halt(0);
    }

    private Object obey(String[] words) throws InterruptedException {
        return switch (words[0]) {
            case "endpoint" -> runtime.endpoint().map(Object::toString).orElse("");
            case "lock" -> {
                hold = coordination.lock(words[1], Duration.ofSeconds(Long.parseLong(words[2])), Duration.ofMinutes(1));
                count = coordination
                        .registers(hold.lock(), Long.class)
                        .get("count")
                        .map(Versioned::value)
                        .orElse(0L);
                yield hold.token();
            }
            case "valid" -> hold.valid();
            case "write" -> coordination.registers(hold.lock(), Long.class).put("count", count + 1, hold.condition());
            case "subscribe" -> coordination.events().subscribe(TOPIC, lastEvent::set);
            case "event" -> lastEvent.get();
            case "flip" -> flip(words[1]);
            default -> throw new IllegalArgumentException(words[0]);
        };
    }

    /// Changes one byte of a text in the replica's memory.
    private boolean flip(String text) {
        GroupReplica replica = JvmCluster.serverOf(runtime).groups().get(0).replica();
        synchronized (replica) {
            byte[] state = replica.snapshot();
            int position = new String(state, StandardCharsets.ISO_8859_1).indexOf(text);
            if (position >= 0) {
                state[position] ^= 1;
                replica.restore(state);
            }
            return position >= 0;
        }
    }
}
