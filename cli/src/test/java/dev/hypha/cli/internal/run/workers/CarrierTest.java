package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// A shell plays `ssh` on a busy machine, and `sleep` its proxy on a link that hangs.
@DisabledOnOs(OS.WINDOWS)
class CarrierTest {
    private static final String STARTS_A_PROXY_LATE = "sleep 2; sleep 600 >&- & echo $!; ";

    @Test
    @Tag("process")
    void theProxyOfACommandThatFailsEndsWithIt() throws Exception {
        Carrier carrier = start(STARTS_A_PROXY_LATE + "read -r line; exit 255");
        ProcessHandle proxy = proxyOf(carrier);
        try {
            Await.until(() -> carrier.proxies.contains(proxy));
            carrier.input().write('\n');
            carrier.input().flush();

            assertEquals(255, carrier.awaitEnd());
            Await.until(() -> !proxy.isAlive());
        } finally {
            carrier.kill();
            proxy.destroyForcibly();
        }
    }

    /// The input also ends if this JVM is killed.
    @Test
    @Tag("process")
    void aProxyThatStartsAfterTheEndOfTheInputIsEndedToo() throws Exception {
        Carrier carrier = start("cat >/dev/null; " + STARTS_A_PROXY_LATE + "sleep 5");
        carrier.input().close();
        ProcessHandle proxy = proxyOf(carrier);
        try {
            Await.until(() -> !proxy.isAlive());
        } finally {
            proxy.destroyForcibly();
        }
    }

    @Test
    @Tag("process")
    void aCommandDoesNotBeginIfThisJvmIsKilledBeforeItsFeederKnowsIt() throws Exception {
        Carrier carrier =
                Carrier.startBehindFeeder(OwnSession.withTerminal(List.of("echo", "begun")), Carrier.Ending.KILL);

        carrier.input().close();

        assertEquals(-1, carrier.output().read());
    }

    private static Carrier start(String script) throws IOException {
        return Carrier.start(OwnSession.withTerminal(List.of("sh", "-c", script)), Carrier.Ending.KILL);
    }

    private static ProcessHandle proxyOf(Carrier carrier) throws IOException {
        String pid = new BufferedReader(new InputStreamReader(carrier.output(), UTF_8)).readLine();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }
}
