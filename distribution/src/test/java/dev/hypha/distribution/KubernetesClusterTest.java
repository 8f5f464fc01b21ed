package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Other tests prove something only if the cluster's network really drops what they ask it to.
@EnabledOnOs(OS.LINUX)
@Tag("process")
@Tag("long")
class KubernetesClusterTest {
    @Test
    void itsNetworkDropsWhatItShouldAndNothingIsLeft(@TempDir Path folder) throws Exception {
        Path nodeFiles;
        try (KubernetesCluster cluster = new KubernetesCluster(folder)) {
            nodeFiles = cluster.nodeFile("/run");
            cluster.importJre("eclipse-temurin:25-jre");
            cluster.kubectl("run", "web", "--image=eclipse-temurin:25-jre", "--", "jwebserver", "-b", "0.0.0.0");
            cluster.kubectl("run", "idle", "--image=eclipse-temurin:25-jre", "--", "sleep", "infinity");
            cluster.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "pod/web", "pod/idle");
            String web = cluster.kubectl("get", "pod/web", "--output=jsonpath={.status.podIP}") + "/8000";
            String node = cluster.kubectl("get", "pod/web", "--output=jsonpath={.status.hostIP}");
            List<String> user = cluster.onUsersMachine();
            List<String> pod = Stream.concat(user.stream(), Stream.of("kubectl", "exec", "idle", "--"))
                    .toList();

            awaitAnswer(cluster.onNode(), web);
            awaitAnswer(cluster.onNode(), node + "/10250");
            assertDropped(user, web);
            assertDropped(user, node + "/10250");

            cluster.blockBetweenPods(true);
            assertDropped(pod, web);
            cluster.blockBetweenPods(false);
            awaitAnswer(pod, web);

            cluster.cutUsersLink(true);
            assertDropped(user, node + "/6443");
            cluster.cutUsersLink(false);
            awaitAnswer(user, node + "/6443");
            assertTrue(Files.exists(nodeFiles));
        }
        assertFalse(Files.exists(nodeFiles));
        assertEquals("", Programs.run("ls", "-A", folder));
    }

    private static void awaitAnswer(List<String> from, String target) {
        Await.value(() -> connect(from, target), result -> result.exit() == 0);
    }

    private static void assertDropped(List<String> from, String target) throws InterruptedException {
        Programs.Result result = connect(from, target);
        assertEquals(124, result.exit(), result.output()); // the exit code of timeout; a refusal gives 1
    }

    private static Programs.Result connect(List<String> from, String target) throws InterruptedException {
        return Programs.attempt(
                Stream.concat(from.stream(), Stream.of("timeout", "1", "bash", "-c", ": </dev/tcp/" + target))
                        .toArray());
    }
}
