package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The jobs of Slurm in which recorders run, where a site allows no long programs on its login nodes.
final class HeadJob {
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);

    /// Slurm's controller serves the whole site, so it is asked seldom.
    private static final Duration ANSWER_KEPT = Duration.ofSeconds(10);

    private final Map<String, Long> seenNanos = new HashMap<>();

    /// Returns the id of a new job.
    ///
    /// @param options the user's, which override the defaults
    static String submit(RunFolder folder, ProcessBuilder recorder, List<String> options) throws InterruptedException {
        String script = recorder.command().stream()
                .map(RemoteShell::quote)
                .collect(Collectors.joining(" ", "#!/bin/sh\nexec ", "\n"));
        List<String> command = new ArrayList<>(List.of("sbatch", "--job-name=hypha-" + folder.name(), "--ntasks=1"));
        if (options.stream().noneMatch(each -> each.startsWith("--mem"))) { // Slurm refuses two kinds of them
            command.add("--mem=2G");
        }
        command.addAll(options);
        command.addAll(List.of(
                "--parsable",
                "--no-requeue",
                "--export=ALL",
                "--output=" + folder.recorderLog().toString().replace("%", "%%")));
        Tool.Result result = Tool.run(recorder.command(command), script, ANSWER_MAX);
        Optional<String> id = result.output()
                .lines()
                .filter(line -> line.matches("\\d+(;.*)?"))
                .map(line -> line.replaceFirst(";.*", ""))
                .findFirst();
        return id.filter(_ -> result.isSuccess())
                .orElseThrow(() -> LaunchException.ofScheduler("sbatch has refused the head job (" + result.errors()
                        + "); give it a partition, an account or a time with --head-option"));
    }

    /// Whether Slurm may still start a job. It may if it does not answer.
    boolean isListed(String id) throws InterruptedException {
        if (seenNanos.containsKey(id) && System.nanoTime() - seenNanos.get(id) < ANSWER_KEPT.toNanos()) {
            return true;
        }
        // With the id as an option, a job that Slurm has forgotten would be an error like any other.
        Tool.Result listed = Tool.run(
                List.of("squeue", "--noheader", "--all", "--user=" + System.getProperty("user.name"), "--format=%i"),
                "",
                ANSWER_MAX);
        if (listed.isSuccess() && listed.output().lines().map(String::strip).noneMatch(id::equals)) {
            return false;
        }
        seenNanos.put(id, System.nanoTime());
        return true;
    }

    /// Takes a job out of the queue. One that has begun meanwhile stays.
    void withdraw(String id) throws InterruptedException {
        seenNanos.remove(id);
        Tool.Result result = Tool.run(List.of("scancel", "--state=PENDING", id), "", ANSWER_MAX);
        if (!result.isSuccess()) {
            throw LaunchException.ofScheduler(
                    "the head job " + id + " cannot be cancelled (" + result.errors() + "); try scancel " + id);
        }
    }
}
