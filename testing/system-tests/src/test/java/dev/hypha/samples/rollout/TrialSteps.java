package dev.hypha.samples.rollout;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.spi.RolloutExtension;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Steps that a test can watch and stop from another process, through the files of a folder.
public final class TrialSteps implements RolloutExtension {

    @Override
    public void extend(Registry registry) {
        registry.step("traced", options -> {
            Path folder = Path.of(options.text("folder"));
            return new Step() {
                @Override
                public void run(StepContext context) throws Exception {
                    pass(folder, "before", context);
                    Files.writeString(
                            folder.resolve("effects"),
                            context.key() + "\n",
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                    pass(folder, "after", context);
                    context.outputs().merge("steps", "x", String::concat);
                    Files.writeString(
                            folder.resolve("outputs"), context.outputs().get("steps"));
                }

                @Override
                public void restore(StepContext context) throws Exception {
                    pass(folder, "restore", context);
                }
            };
        });
    }

    /// Waits while there is a file for this point. It ignores interrupts, like a thread that was paused.
    private static void pass(Path folder, String point, StepContext context) throws IOException {
        String place = context.key().substring(context.key().lastIndexOf('/') + 1);
        Path reached = folder.resolve("reached-" + point + "-" + place);
        try {
            Files.move(folder.resolve("stop-" + point + "-" + place), reached, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException e) {
            return;
        }
        while (Files.exists(reached)) {
            boolean unusedFlag = Thread.interrupted();
            LockSupport.parkNanos(20_000_000);
        }
        try {
            context.note("passed", place);
        } catch (InterruptedException e) {
            Files.writeString(folder.resolve("refused"), place);
            throw new InterruptedIOException();
        }
    }

    @DistributedFunction
    static String submit(String plan) throws InterruptedException {
        return Rollouts.of(TaskContext.current().runtime())
                .within(Duration.ofMinutes(1))
                .submit(new Plan(plan))
                .id();
    }

    /// Consumes events, with a file as the effect of each. The process ends after the third effect.
    @DistributedFunction
    static void consume(String plan, String folder) {
        Rollouts.of(TaskContext.current().runtime()).consume("mailer", event -> {
            try {
                if (event.plan().equals(plan)) {
                    boolean first =
                            Path.of(folder, "mail-" + event.sequence()).toFile().createNewFile();
                    Files.writeString(
                            Path.of(folder, "deliveries"),
                            event.sequence() + (first ? " " : "-dropped "),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                    if (first && event.sequence() == 3) {
                        Runtime.getRuntime().halt(9);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
