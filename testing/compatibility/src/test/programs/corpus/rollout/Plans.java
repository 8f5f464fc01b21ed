package corpus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.compatibility.CorpusRunner;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.Rollouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs the `plan.yaml` of a folder, which it names as `${here}`, and shows the other files afterwards.
public final class Plans {
    public static Object plans(Path folder, Path files) throws IOException, InterruptedException {
        Path plan = files.resolve("plan.yaml");
        try (LocalRuntime runtime = LocalRuntime.start();
                CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"));
                RolloutDriver _ = RolloutDriver.builder(runtime)
                        .checkpoints(store)
                        .allow(files.toString())
                        .setting("here", files.toString())
                        .setting("health.type", "none")
                        .start()) {
            Rollout rollout =
                    Rollouts.of(runtime).within(Duration.ofMinutes(2)).submit(new Plan(Files.readString(plan)));
            List<String> results =
                    new ArrayList<>(List.of(rollout.await().plan().state().text()));
            for (Path file : CorpusRunner.filesIn(files)) {
                if (!file.equals(plan)) {
                    results.add(file.getFileName() + ": " + Files.readString(file, ISO_8859_1));
                }
            }
            return results;
        }
    }

    public static Object linkOutOfAllowedFolder(Path folder) throws IOException, InterruptedException {
        Path files = Files.createDirectory(folder.resolve("allowed"));
        Files.copy(Path.of("corpus/inputs/plans/properties/plan.yaml"), files.resolve("plan.yaml"));
        Files.createSymbolicLink(files.resolve("a.properties"), Files.createFile(folder.resolve("other.properties")));
        return plans(folder, files);
    }
}
