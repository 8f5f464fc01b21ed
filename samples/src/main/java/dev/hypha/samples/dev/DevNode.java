package dev.hypha.samples.dev;

import dev.hypha.cluster.NodeCommand;
import dev.hypha.samples.workers.Folders;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/// A worker of a dev cluster. When its parent ends, even by `kill -9`, its standard input ends; it then deletes the
/// cluster's temporary folder and halts.
final class DevNode {
    /// The worker that keeps locks and registers in its memory, and drives rollouts.
    private static final String FIRST = "worker-1";

    private DevNode() {}

    /// Runs the worker.
    ///
    /// @param arguments the options of `hypha node`, then a [DevAccess], the key for units, and the folder
    public static void main(String[] arguments) throws IOException {
        List<String> options = new ArrayList<>(List.of(arguments));
        Path folder = Path.of(options.removeLast());
        String key = options.removeLast();
        DevAccess access = DevAccess.valueOf(options.removeLast());
        access.createFolder(folder);
        Thread.ofPlatform().daemon().name("parent").start(() -> endWithInput(folder));
        Map<String, String> settings =
                new HashMap<>(Map.of("HYPHA_COORDINATION_ALGORITHM", "single", "HYPHA_COORDINATION_MEMBERS", FIRST));
        settings.put("HYPHA_DURABLE_PATH", folder.resolve("durable.db").toString());
        settings.put("HYPHA_UNITS_TRUSTED_KEYS", key);
        if (access == DevAccess.OWN_USER) {
            settings.put("HYPHA_METRICS_LISTEN", "off"); // that port asks for no token
        }
        settings.put(
                "HYPHA_UNITS_FOLDER",
                folder.resolve("units-" + options.get(options.indexOf("--name") + 1))
                        .toString());
        if (options.contains(FIRST)) {
            settings.putAll(Map.of(
                    "HYPHA_CHECKPOINT_STORE",
                    "file",
                    "HYPHA_CHECKPOINT_PATH",
                    folder.resolve("plans").toString(),
                    "HYPHA_ROLLOUT_DRIVE",
                    "true",
                    "HYPHA_ROLLOUT_ALLOW",
                    folder + ",function:*",
                    "HYPHA_ROLLOUT_SETTINGS",
                    "folder=" + folder));
        }
        NodeCommand command = new NodeCommand(settings, builder -> builder.security(access.security()));
        System.exit(new CommandLine(command).execute(options.toArray(String[]::new)));
    }

    private static void endWithInput(Path folder) {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A broken pipe means the same as its end.
        }
        Folders.delete(folder);
        Runtime.getRuntime().halt(1);
    }
}
