package corpus;

import dev.hypha.cluster.ClusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Configurations of nodes.
public final class Nodes {
    public static Object configurations(Path folder, Path file) {
        return describe(ClusterConfig.load(file, Map.of()));
    }

    public static Object quotedVariable(Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("node.yaml"), "mode: cluster\n");
        return describe(ClusterConfig.load(file, Map.of("HYPHA_CLUSTER", "\"shop\"")));
    }

    public static Object dollarInPath(Path folder) throws IOException {
        Path store = Files.createDirectory(folder.resolve("$out")).resolve("run-2");
        Path file = Files.writeString(folder.resolve("node.yaml"), "checkpoint: {store: file, path: '" + store + "'}");
        return describe(ClusterConfig.load(file, Map.of()));
    }

    private static Object describe(ClusterConfig config) {
        return List.of(
                config.identity().cluster(),
                new TreeMap<>(config.identity().labels()),
                config.identity().taints(),
                new TreeMap<>(config.identity().resources()),
                config.options().concurrency(),
                config.options().drainTimeout(),
                new TreeMap<>(config.checkpoints().options()));
    }
}
