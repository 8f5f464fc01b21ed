package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The command that gives one worker a shell. It needs no `--unbuffered`, because all that a host sends is lines.
///
/// @param jobName that of all jobs of the run
/// @param options the user's, which override the size and the name
/// @param environment the program's
public record Srun(String jobName, WorkerSize size, List<String> options, Map<String, String> environment) {
    /// The first has what concerns only the program's JVM, such as the port of a debugger. The others change the
    /// output.
    private static final List<String> NOT_INHERITED =
            List.of("JDK_JAVA_OPTIONS", "SLURM_LABELIO", "SLURM_UNBUFFEREDIO", "SLURM_STDINMODE", "SLURM_STDOUTMODE");

    private static final Pattern TAKES_STREAMS =
            Pattern.compile("(-[oilu].*|--(out|output|input|label|pty|unbuffered|multi-prog|test-only)([= ].*)?)");

    /// Only `srun` frees its job, so one whose login node is gone would stay until its time limit. The code is that of
    /// a shell or a keeper that has heard nothing for too long.
    static final String CANCEL_IF_DESERTED = "trap : TERM; /bin/sh; code=$?; [ $code != " + WorkerMain.DESERTED
            + " ] || scancel \"$SLURM_JOB_ID\"; exit $code";

    /// Checks the user's options.
    public Srun {
        for (String each : options) {
            if (!each.startsWith("-")) {
                throw new IllegalArgumentException("--slurm-option takes an option of srun with its value, as in"
                        + " --slurm-option=--partition=gpu, was '" + each + "'");
            } else if (TAKES_STREAMS.matcher(each).matches()) {
                throw new IllegalArgumentException("--slurm-option=" + each + " would take away the streams through"
                        + " which a worker is started; leave it out, since what workers print appears here");
            }
        }
    }

    /// The job of which the workers are steps, if the program runs in one or an option names one. It is not the run's
    /// to cancel.
    Optional<String> allocation() {
        return Stream.concat(
                        options.stream()
                                .filter(each -> each.startsWith("--jobi"))
                                .map(each -> each.replaceFirst(".*[= ]", "")),
                        Stream.of("SLURM_JOB_ID", "SLURM_JOBID").map(name -> environment.getOrDefault(name, "")))
                .filter(id -> !id.isBlank())
                .findFirst();
    }

    /// Whether the workers are steps that have no memory of their own, but a part of their job's.
    boolean sharesMemory() {
        return allocation().isPresent()
                && size.memory().isEmpty()
                && options.stream().noneMatch(each -> each.matches("--mem([= ].*|-per.*)"));
    }

    /// Whether workers get all variables of the program.
    public boolean exportsAll() {
        return options.reversed().stream()
                .filter(each -> each.matches("--export[= ].*"))
                .map(each -> each.substring("--export=".length()))
                .findFirst()
                .orElse(environment.getOrDefault("SLURM_EXPORT_ENV", "ALL"))
                .matches("(?i)\\s*ALL(,.*)?");
    }

    ProcessBuilder command() {
        ProcessBuilder command = OwnSession.command(words());
        command.environment().keySet().removeAll(NOT_INHERITED);
        return command;
    }

    List<String> words() {
        List<String> words = new ArrayList<>(List.of("srun", "--job-name=" + jobName, "--mpi=none"));
        size.cpus()
                .map(String::valueOf)
                .or(() -> allocation().map(_ -> environment.get("SLURM_CPUS_PER_TASK")))
                .ifPresent(cpus -> words.add("--cpus-per-task=" + cpus));
        size.memory().ifPresent(bytes -> words.add("--mem=" + Math.ceilDiv(bytes, 1 << 20) + "M"));
        if (allocation().isPresent()) {
            words.add("--exact"); // else the first step takes all processors of its node
            if (sharesMemory() && environment.containsKey("SLURM_MEM_PER_NODE")) {
                words.add("--mem=0"); // and else all its memory
            }
        }
        options.forEach(each -> words.addAll(split(each)));
        words.addAll(List.of("--nodes=1", "--ntasks=1", "/bin/sh"));
        if (allocation().isEmpty()) {
            words.addAll(List.of("-c", CANCEL_IF_DESERTED));
        }
        return words;
    }

    /// `-p gpu` is meant as two words, and `--comment=a b` as one.
    private static List<String> split(String option) {
        return option.matches("-[\\w-]+ .*") ? List.of(option.split(" +", 2)) : List.of(option);
    }
}
