package dev.hypha.cluster;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class OpenNodeWarningTest {
    @Test
    void plaintextOnTcpWarnsOfOtherUsers() throws IOException {
        try (ChildJvm node = ChildNode.start("--name", "open", "--listen", "tcp://127.0.0.1:0")) {
            assertHas(node.output(), "HYP-SEC-040 every user of this machine can run code through node open at tcp:");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void aUnixSocketNeedsNoWarning(@TempDir Path folder) throws IOException {
        try (ChildJvm node = ChildNode.start("--listen", "unix:" + folder.resolve("node"))) {
            assertFalse(node.output().contains("HYP-SEC-040"), node::output);
        }
    }
}
