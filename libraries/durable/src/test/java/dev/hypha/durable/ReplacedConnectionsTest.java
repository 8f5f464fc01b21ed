package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.testkit.internal.TcpRelay;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A request whose question or answer is lost with its connection is carried out once, and gets its answer.
@Timeout(180)
class ReplacedConnectionsTest {
    @TempDir
    Path folder;

    private final AtomicBoolean losesQuestion = new AtomicBoolean();
    private final AtomicBoolean losesAnswer = new AtomicBoolean();
    private ClusterRuntime worker;
    private ClusterRuntime client;
    private TcpRelay relay;

    private final class Breaker implements TcpRelay.Filter {
        @Override
        public boolean toServer(String bytes, Socket socket) throws IOException {
            return passes(bytes.contains("\"askers\"") && losesQuestion.getAndSet(false), socket);
        }

        @Override
        public boolean toClient(String bytes, Socket socket) throws IOException {
            return passes(bytes.contains("\"refusal\"") && losesAnswer.getAndSet(false), socket);
        }

        private static boolean passes(boolean isLost, Socket socket) throws IOException {
            if (isLost) {
                socket.close();
            }
            return !isLost;
        }
    }

    @BeforeEach
    void start() throws IOException {
        int port = PortClaims.next();
        relay = new TcpRelay(port, Breaker::new);
        String address = "tcp://127.0.0.1:" + relay.port();
        worker = start(
                "a",
                "listen=tcp://127.0.0.1:" + port + "\nadvertise=" + address + "\ndurable.concurrency=0\ndurable.path="
                        + folder.resolve("calls.db"));
        client = start("client", "client=true\npeers=" + address);
    }

    private ClusterRuntime start(String name, String keys) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".properties"), "fencing=off\nnode=" + name + "\n" + keys);
        return ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .connectTimeout(ofMinutes(2))
                .start();
    }

    @AfterEach
    void stop() throws IOException {
        client.kill();
        worker.kill();
        relay.close();
    }

    @Test
    void ordersAreCarriedOutOnce() {
        Durable durable = Durable.of(client);
        DurableOperator operator = durable.operator();
        for (AtomicBoolean loss : List.of(losesQuestion, losesAnswer)) {
            loss.set(true);
            durable.submit("id", ScriptsCalls.fill(1), Start.after(ofDays(1)));
            assertFalse(loss.getAndSet(true));
            assertTrue(operator.cancel("id"));
            assertFalse(loss.getAndSet(true));
            operator.delete("id");
            assertFalse(loss.getAndSet(true));
            assertEquals(Optional.empty(), operator.describe("id"));
            assertFalse(loss.get());
        }
    }
}
