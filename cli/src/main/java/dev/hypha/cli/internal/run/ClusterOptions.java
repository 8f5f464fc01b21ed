package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.RunLog;
import dev.hypha.cli.internal.run.workers.ClusterWorkers;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.units.internal.KeyFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for a run on a cluster that runs already. Flags override variables, which override the file.
final class ClusterOptions {
    @Option(
            names = "--deploy-key",
            paramLabel = "FILE",
            description = "A key of 'hypha unit keygen' that its workers trust.")
    private @Nullable Path deployKey;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The settings of a client; HYPHA_PEERS and the other variables apply too.")
    private @Nullable Path file;

    @Option(
            names = "--peer",
            paramLabel = "ENDPOINT",
            description = "A node, as tcp://127.0.0.1:7101; repeat for more.")
    private List<String> peers = List.of();

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster's name.")
    private @Nullable String name;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "A folder of 'hypha ca issue' or 'hypha cert join'.")
    private @Nullable Path directory;

    /// @throws IllegalArgumentException if an option is missing, or a setting is wrong
    Workers workers(Map<String, String> environment, RunCache cache, Messages messages) {
        if (deployKey == null) {
            throw new IllegalArgumentException(
                    "a running cluster takes only signed code; add --deploy-key with a key that is in"
                            + " its units.trusted-keys. If its workers have your functions already, start the program"
                            + " with java instead, and name a worker in HYPHA_PEERS");
        }
        Map<String, String> variables = new HashMap<>(environment);
        if (!peers.isEmpty()) {
            variables.put("HYPHA_PEERS", String.join(",", peers));
        }
        if (name != null) {
            variables.put("HYPHA_CLUSTER", name);
        }
        if (directory != null) {
            variables.put("HYPHA_SECURITY_DIRECTORY", directory.toString());
        }
        RunLog.start();
        ClusterConfig config =
                file == null ? ClusterConfig.ofEnvironment(variables) : ClusterConfig.load(file, variables);
        if (config.mode() == ClusterConfig.Mode.LOCAL) {
            throw new IllegalArgumentException(
                    "--deploy-key needs a cluster; add --peer, or --config with a file that has peers");
        }
        return new ClusterWorkers(config, KeyFile.read(deployKey), cache, messages);
    }
}
