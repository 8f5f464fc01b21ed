package dev.hypha.cli.internal.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Shared;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class ValueListingTest {
    @Test
    void whoMayReadTheStateSeesCopiesButNoKeys(@TempDir Path folder) throws Exception {
        try (LiveCluster cluster = new LiveCluster(folder, """
                rules:
                  - {name: all, effect: allow, principals: ["spiffe://shop/client/web", "spiffe://shop/node/*"], functions: ["*"],
                     permissions: [call]}
                  - {name: admin, effect: allow, principals: ["spiffe://shop/client/admin"], permissions: [administer]}
                  - {name: look, effect: allow, principals: ["spiffe://shop/client/viewer"], permissions: [read-state]}
                """)) {
            Sharing sharing = Sharing.of(cluster.node("a", "blobs: {folder: '" + folder + "'}"));
            cluster.issueClient("web");
            cluster.issueClient("viewer");
            assertEquals(
                    "no shared values",
                    cluster.as("viewer", "value", "ls").out().strip());
            try (Share<String> text = sharing.put("to be or not to be")) {
                String table = cluster.as("viewer", "value", "ls").out();
                assertTrue(table.matches("(?s).*\\w{8} +value +\\d+ +a +kept .*"), table);
                String json = cluster.as("viewer", "value", "ls", "-o", "json").out();
                assertTrue(json.contains("\"remainingSeconds\""), json);
                assertFalse(json.contains(text.ref().key().split(":", -1)[1]), json);

                Said denied = cluster.as("web", "value", "ls");
                assertEquals(1, denied.code());
                assertTrue(denied.err().contains("read-state"), denied::toString);
            }

            Said put = cluster.as(
                    "web",
                    "value",
                    "put",
                    Files.writeString(folder.resolve("model"), "abc").toString());
            assertTrue(put.err().contains("3 of 3 bytes"), put::toString);
            assertEquals(
                    3, sharing.get(new Shared<MemorySegment>(put.out().strip())).byteSize());
            assertEquals(1, cluster.as("web", "value", "rm", put.out().strip()).code());
            cluster.issueClient("admin");
            assertEquals(
                    "removed",
                    cluster.as("admin", "value", "rm", put.out().strip()).out().strip());
            assertEquals(List.of(), sharing.list().copies());
            Said missing = cluster.as("web", "value", "put", "gone");
            assertEquals(1, missing.code());
            assertTrue(missing.err().contains("HYP-SHARE-002 gone cannot be shared"), missing::toString);
        }
    }
}
