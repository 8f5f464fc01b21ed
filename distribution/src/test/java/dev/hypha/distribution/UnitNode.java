package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.units.DeployKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A worker of the archive that trusts a key, and a shell that is its client. Its test needs [CachedArchive].
record UnitNode(Process process, Path folder, String endpoint) implements AutoCloseable {
    /// @param settings lines of its configuration
    static UnitNode start(Path folder, String settings) throws Exception {
        Path file = folder.resolve("deploy.key");
        if (Files.notExists(file)) {
            Programs.run(CachedArchive.LAUNCHER, "unit", "keygen", file);
        }
        String endpoint = "tcp://127.0.0.1:" + PortClaims.next();
        Files.writeString(
                folder.resolve("node.properties"),
                String.join(
                        "\n",
                        "node=worker",
                        "listen=" + endpoint,
                        "coordination.members=worker",
                        "units.trusted-keys=" + DeployKey.read(file).publicKey(),
                        settings));
        ProcessBuilder builder =
                Programs.builder(List.of(CachedArchive.LAUNCHER, "node", "--config", "node.properties"));
        builder.environment()
                .put("JDK_JAVA_OPTIONS", "-Xmx300m -XX:SoftRefLRUPolicyMSPerMB=0 " + String.join(" ", Programs.LEAN));
        Path log = folder.resolve("node.log");
        Process process =
                builder.directory(folder.toFile()).redirectOutput(log.toFile()).start();
        Await.until(() -> !process.isAlive() || Files.readString(log).contains("listens at"));
        assertTrue(process.isAlive(), Files.readString(log));
        return new UnitNode(process, folder, endpoint);
    }

    /// Runs a script that must succeed. It has the command `deploy`.
    String run(String script) throws InterruptedException {
        return Programs.run(
                "bash",
                "-ec",
                "cd \"$0\"; export HYPHA_PEERS=$1 PATH=$2:$PATH JDK_JAVA_OPTIONS=$3;"
                        + " deploy() { hypha unit deploy --activate --deploy-key deploy.key \"$@\"; }; "
                        + script,
                folder,
                endpoint,
                CachedArchive.LAUNCHER.getParent(),
                CachedArchive.OPTIONS);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
