package dev.hypha.compatibility;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three processes run for leader, and are restarted in turn. Their TTL is an hour, so one that waited for it would
/// never lead.
@Tag("long")
@Tag("process")
@Tag("trial")
class RollingLeadersTrialTest {
    private static final List<String> NAMES = List.of("a", "b", "c");

    private final Map<String, ChildJvm> running = new HashMap<>();
    private final List<ChildJvm> all = new ArrayList<>();
    private final Map<String, Integer> ports =
            NAMES.stream().collect(Collectors.toMap(name -> name, _ -> FreePorts.next()));

    @TempDir
    Path folder;

    /// A service whose leader needs two seconds to stop. The kernel's lock of a file shows an overlap.
    static final class Service {
        public static void main(String[] arguments) throws Exception {
            ChildJvm.endWithParent();
            Coordination coordination = Coordination.of(DistributedRuntime.open());
            var _ = coordination.stand("shop/mail", Duration.ofHours(1), hold -> {
                try (FileChannel file = FileChannel.open(Path.of(arguments[0]), CREATE, WRITE);
                        FileLock lock = file.tryLock()) {
                    System.out.println(lock == null ? "OVERLAP" : "leads");
                    awaitInterrupt();
                    Thread.sleep(Duration.ofSeconds(2));
                    coordination.registers("shop", Long.class).put("sent", hold.token(), hold.condition());
                    System.out.println("has written");
                }
            });
            Await.until(() -> coordination.within(Duration.ofMinutes(2)).lockInfo("shop/mail").stream()
                    .flatMap(lock -> Stream.concat(Stream.of(lock.holder()), lock.waiters().stream()))
                    .anyMatch(each -> each.node().name().equals(System.getenv("HYPHA_NODE"))));
            System.out.println("stands");
            awaitInterrupt();
        }

        private static void awaitInterrupt() {
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
        }
    }

    @AfterEach
    void stop() {
        all.forEach(ChildJvm::close);
    }

    @Test
    void onRaft() throws Exception {
        restartInTurn(name -> Map.of(
                "HYPHA_COORDINATION_ALGORITHM", "raft",
                "HYPHA_COORDINATION_MEMBERS", "a,b,c",
                "HYPHA_COORDINATION_FOLDER", folder.resolve(name).toString()));
    }

    @Test
    void onRedis() throws Exception {
        Path server = Path.of("/usr/bin/redis-server");
        assumeTrue(Files.isExecutable(server), "needs Redis");
        int port = FreePorts.next();
        String options = " --bind 127.0.0.1 --appendonly yes --appendfsync always --port " + port;
        all.add(ChildJvm.start(new ProcessBuilder((server + options).split(" ")).directory(folder.toFile())));
        all.getLast().await("Ready to accept connections");

        restartInTurn(_ -> Map.of(
                "HYPHA_COORDINATION_ALGORITHM", "redis", "HYPHA_COORDINATION_REDIS_URL", "redis://127.0.0.1:" + port));
    }

    private void restartInTurn(Function<String, Map<String, String>> section) throws Exception {
        for (String name : NAMES) {
            start(name, section);
        }
        running.values().forEach(each -> each.await("stands"));
        for (int restart = 0; restart < Trial.size(4, 20); restart++) {
            String leader = awaitLeader();
            ChildJvm old = running.remove(leader);
            old.terminateAndWait();
            assertHas(old.output(), "has written");
            awaitLeader();
            start(leader, section).await("stands");
        }
    }

    private String awaitLeader() {
        return Await.value(
                        () -> running.keySet().stream()
                                .filter(name -> {
                                    List<String> lines = running.get(name).lines();
                                    assertFalse(lines.contains("OVERLAP"), name + " leads beside another");
                                    return lines.contains("leads");
                                })
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private ChildJvm start(String name, Function<String, Map<String, String>> section) throws IOException {
        ChildJvm process = JvmCommand.of(Service.class, folder.resolve("work").toString())
                .variables(section.apply(name))
                .variables(Map.of(
                        "HYPHA_NODE",
                        name,
                        "HYPHA_LISTEN",
                        "tcp://127.0.0.1:" + ports.get(name),
                        "HYPHA_PEERS",
                        ports.values().stream()
                                .map(port -> "tcp://127.0.0.1:" + port)
                                .collect(Collectors.joining(",")),
                        "HYPHA_NODE_SETUPS",
                        "false",
                        "HYPHA_CLOSE_ON_SHUTDOWN",
                        "true"))
                .start();
        all.add(process);
        running.put(name, process);
        return process;
    }
}
