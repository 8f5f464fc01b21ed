package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run` on nodes that run already.
@Tag("trial")
class RunOnClusterTest extends RunFixture {
    @Test
    void twoUsersRunTheirOwnVersionsSeeTheirOwnOutputAndLeaveNoUnit() throws Exception {
        DeployKey key = DeployKey.generate();
        key.write(folder.resolve("deploy.key"));
        Files.writeString(
                folder.resolve("node.yaml"),
                "{listen: 'tcp://127.0.0.1:0', units: {folder: units, trusted-keys: ['" + key.publicKey() + "']}}");
        variables.put("TZ", "Pacific/Chatham");
        ChildJvm node = hypha("node", "--config", "node.yaml", "--name", "old");
        variables.clear();
        Files.writeString(folder.resolve("hypha.yaml"), "peers: ['" + node.endpoint() + "']");
        ChildJvm ann = runOnCluster(PROBE);
        ChildJvm bob = runOnCluster(editedProbe());

        assertHas(ask(ann, "greet ann"), "first edition");
        assertHas(ask(bob, "greet bob"), "second edition");
        assertHas(ask(bob, "relay old"), "second edition");
        ann.await("old: HYP-LAUNCH-006 its zone and locale are Pacific/Chatham");
        ann.await("[old] printed ann");
        bob.await("logged bob");
        assertHas(runOnCluster(PRIMES).endsWith(0), PRIMES_RESULT);

        try (ClusterRuntime operator =
                ClusterRuntime.builder().client().peers(node.endpoint()).start()) {
            assertEquals(2, Units.of(operator).list().copies().size());
            bob.kill();
            assertEachLineOfAFloodIsShownOrCounted(ann);
            Await.value(() -> Units.of(operator).list().copies(), List::isEmpty);
        }
        assertFalse(ann.output().contains("bob"));
        assertFalse(node.output().contains("printed"), node::output);
    }

    private ChildJvm runOnCluster(Path program) throws IOException {
        return hypha("run", "--config", "hypha.yaml", "--deploy-key", "deploy.key", program);
    }
}
