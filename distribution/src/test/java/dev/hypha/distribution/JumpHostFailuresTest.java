package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.PortClaims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `hypha run --ssh` says so if the way to a host ends at its jump host.
class JumpHostFailuresTest extends RunFixture {
    @Test
    void eachFailureNamesTheJumpHostAndItsCause() throws Exception {
        host("open", "");
        host("unknown", "").forgetHostKey();
        host("down", "").crash();
        host("closed", "");
        Path userKey = folder.resolve("hosts/closed/user.pub");
        Files.writeString(userKey, "no-port-forwarding " + Files.readString(userKey));
        for (String jumpHost : List.of("open", "unknown", "down", "closed")) {
            addAbsentHostBehind(jumpHost);
        }

        String output = runOn("behind-open,behind-unknown,behind-down,behind-closed", PRIMES)
                .endsWith(1);

        assertHas(
                output,
                "behind-open: HYP-LAUNCH-002 its jump host open cannot reach it",
                "connect failed: Connection refused",
                "behind-unknown: HYP-LAUNCH-002 its host key, or that of its jump host unknown, is unknown",
                "behind-down: HYP-LAUNCH-002 SSH through the jump host down has failed",
                "behind-closed: HYP-LAUNCH-002 its jump host closed refuses to forward",
                "AllowTcpForwarding");
        assertFalse(output.contains("UNKNOWN port"), output);
    }

    private void addAbsentHostBehind(String jumpHost) throws IOException {
        String entry = """
                Host behind-%1$s
                HostName 127.0.0.1
                Port %2$d
                ProxyJump %1$s
                """.formatted(jumpHost, PortClaims.next());
        Files.writeString(folder.resolve("ssh_config"), entry, APPEND);
    }
}
