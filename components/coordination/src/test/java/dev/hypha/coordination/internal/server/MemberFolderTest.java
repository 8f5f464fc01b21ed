package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberFolderTest {
    @TempDir
    Path folder;

    private void assertRefused(String node, String remedy) {
        String message = assertThrows(IllegalStateException.class, () -> MemberFolder.open(folder, new NodeId(node)))
                .getMessage();
        assertTrue(message.contains(remedy), message);
    }

    @Test
    void folderServesOneNodeAndNoticesDamage() throws IOException {
        MemberFolder.Content stored;
        try (MemberFolder first = MemberFolder.open(folder, new NodeId("a"))) {
            first.update(
                    new BootstrapConfig(1, List.of("a~1"), List.of(List.of("a~1"))),
                    origins -> origins.put(0, MemberFolder.ReplicaOrigin.JOINED));
            stored = first.content();
            assertRefused("b", "give each node its own");
        }
        assertRefused("b", "set 'node: a'");
        try (MemberFolder again = MemberFolder.open(folder, new NodeId("a"))) {
            assertEquals(stored, again.content());
        }
        byte[] bytes = Files.readAllBytes(folder.resolve("member"));
        for (int i = 0; i < bytes.length; i++) {
            Files.write(folder.resolve("member"), Arrays.copyOf(bytes, i));
            assertRefused("a", "damaged");
        }
    }
}
