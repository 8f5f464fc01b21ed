package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The command that gives one worker a shell. It needs no `--unbuffered`, because all that a host sends is lines.
public final class Srun {
    /// The first has what concerns only the program's JVM, such as the port of a debugger. The others change the
    /// output.
    private static final Pattern NOT_INHERITED =
            Pattern.compile("JDK_JAVA_OPTIONS|SLURM_(LABELIO|UNBUFFEREDIO|STDINMODE|STDOUTMODE)");

    /// What Slurm tells a job or a step about itself, and `srun` would take for a request.
    private static final Pattern OF_JOB = Pattern.compile("SRUN_CPUS_PER_TASK|SLURM_(JOB_?ID|JOB_(NODELIST|NUM_NODES"
            + "|CPUS_PER_NODE|GPUS)|NODELIST|NNODES|NPROCS|NTASKS.*|TASKS_PER_NODE|CPUS_.*|(CPU|MEM|GPU)_BIND.*"
            + "|MEM_PER_.*|GPUS.*|GRES|TRES_PER_TASK|DISTRIBUTION|STEP.*)");

    private static final Pattern TAKES_STREAMS =
            Pattern.compile("(-[oilu].*|--(out|output|input|label|pty|unbuffered|multi-prog|test-only)([= ].*)?)");

    /// A step has those of its job.
    private static final Pattern ONLY_FOR_JOBS =
            Pattern.compile("-[pAq].*|--(partition|account|qos|reservation)[= ].*");

    /// These change neither what a step needs, nor where it may run.
    private static final Pattern KEEPS_FIT = Pattern.compile(
            "-[Jt].*|--overlap|--(export|comment|job-name|time|signal)[= ].*|" + ONLY_FOR_JOBS.pattern());

    private static final Pattern CHOOSES_GPUS = Pattern.compile("-G.*|--(gres|gpus.*|tres-per-task)[= ].*|--overlap");

    /// Only `srun` frees its job, so one whose login node is gone would stay until its time limit. The code is that of
    /// a shell or a keeper that has heard nothing for too long, or whose program was killed.
    static final String CANCEL_IF_DESERTED = "trap : TERM; /bin/sh; code=$?; [ $code != " + WorkerMain.DESERTED
            + " ] || scancel \"$SLURM_JOB_ID\"; exit $code";

    /// What the user has asked for.
    ///
    /// @param jobName that of all jobs of the run
    /// @param options those for `srun`, which override the size and the name
    /// @param environment the program's
    public record Request(
            String jobName, int workers, WorkerSize size, List<String> options, Map<String, String> environment) {
        /// Checks the options.
        public Request {
            for (String each : options) {
                if (!each.startsWith("-")) {
                    throw new IllegalArgumentException("--slurm-option takes an option of srun with its value, as in"
                            + " --slurm-option=--partition=gpu, was '" + each + "'");
                } else if (TAKES_STREAMS.matcher(each).matches()) {
                    throw new IllegalArgumentException(
                            "--slurm-option=" + each + " would take away the streams"
                                    + " through which a worker is started; leave it out, since what workers print appears here");
                }
            }
        }

        private Optional<String> namedJob() {
            return options.stream()
                    .filter(each -> each.startsWith("--jobi"))
                    .map(each -> each.replaceFirst(".*[= ]", ""))
                    .filter(id -> !id.isBlank())
                    .findFirst();
        }

        private Optional<String> surroundingJob() {
            return Stream.of("SLURM_JOB_ID", "SLURM_JOBID")
                    .map(name -> environment.getOrDefault(name, ""))
                    .filter(id -> !id.isBlank())
                    .findFirst();
        }

        private boolean has(Pattern option) {
            return options.stream().anyMatch(option.asMatchPredicate());
        }
    }

    private final Request request;
    private final Optional<Allocation> allocation;

    Srun(Request request, Optional<Allocation> allocation) {
        this.request = request;
        this.allocation = allocation;
    }

    /// Makes the workers steps of the job in which the program runs, or which an option names, and otherwise jobs.
    ///
    /// @param ownJobs whether they are jobs in any case
    /// @param say gets a line if an option has another effect than the user may think
    public static Srun of(Request request, boolean ownJobs, Consumer<String> say) throws InterruptedException {
        if (ownJobs && request.namedJob().isPresent()) {
            throw new IllegalArgumentException("--own-jobs does not fit --slurm-option=--jobid; give one of them");
        }
        Optional<String> job = request.namedJob().or(request::surroundingJob).filter(_ -> !ownJobs);
        if (job.isEmpty()) {
            return new Srun(request, Optional.empty());
        }
        Allocation allocation = Allocation.read(job.get(), request.environment);
        int most = allocation.mostCpus();
        if (request.has(ONLY_FOR_JOBS) && request.namedJob().isEmpty()) {
            if (most > 0 && request.size.cpus().filter(cpus -> cpus > most).isPresent()) {
                say.accept("the workers are too large for job " + job.get() + ", and get jobs of their own");
                return new Srun(request, Optional.empty());
            }
            say.accept("HYP-LAUNCH-006 the workers are steps of job " + job.get()
                    + ", and have its partition and account; for jobs of their own, add --own-jobs");
        }
        return new Srun(request, Optional.of(allocation));
    }

    Optional<Allocation> allocation() {
        return allocation;
    }

    Request request() {
        return request;
    }

    /// Whether the workers are steps that have no memory of their own, but a part of their job's.
    boolean sharesMemory() {
        return allocation.isPresent()
                && request.size.memory().isEmpty()
                && !request.has(Pattern.compile("--mem([= ].*|-per.*)"));
    }

    /// Whether workers get all variables of the program.
    public boolean exportsAll() {
        return request.options.reversed().stream()
                .filter(each -> each.matches("--export[= ].*"))
                .map(each -> each.substring("--export=".length()))
                .findFirst()
                .orElse(request.environment.getOrDefault("SLURM_EXPORT_ENV", "ALL"))
                .matches("(?i)\\s*ALL(,.*)?");
    }

    ProcessBuilder command() {
        ProcessBuilder command = OwnSession.command(words());
        command.environment().keySet().removeIf(name -> !inherits(name));
        return command;
    }

    /// Outside a job, Slurm's variables are the user's own settings.
    boolean inherits(String variable) {
        return !NOT_INHERITED.matcher(variable).matches()
                && !(request.surroundingJob().isPresent()
                        && OF_JOB.matcher(variable).matches());
    }

    List<String> words() {
        List<String> words = new ArrayList<>(List.of("srun", "--job-name=" + request.jobName, "--mpi=none"));
        request.size
                .cpus()
                .or(() -> allocation.flatMap(Allocation::cpusPerTask))
                .or(() -> allocation.filter(_ -> hasWholeJob()).flatMap(job -> job.cpusOfEach(request.workers)))
                .ifPresent(cpus -> words.add("--cpus-per-task=" + cpus));
        request.size.memory().ifPresent(bytes -> words.add("--mem=" + Math.ceilDiv(bytes, 1 << 20) + "M"));
        allocation.ifPresent(job -> addStep(job, words));
        request.options.forEach(each -> words.addAll(split(each)));
        words.addAll(List.of("--nodes=1", "--ntasks=1", "/bin/sh"));
        if (allocation.isEmpty()) {
            words.addAll(List.of("-c", CANCEL_IF_DESERTED));
        }
        return words;
    }

    /// Whether nothing known keeps the workers from any processor of the job. The shell of `salloc` is a step with
    /// a large number, which holds none.
    private boolean hasWholeJob() {
        boolean isInStep = request.environment.getOrDefault("SLURM_STEP_ID", "").matches("\\d{1,9}");
        return request.options.stream().allMatch(KEEPS_FIT.asMatchPredicate())
                && (!isInStep || request.options.contains("--overlap"));
    }

    /// Without these, the first step on a node takes all its processors, memory and GPUs.
    private void addStep(Allocation job, List<String> words) {
        if (request.namedJob().isEmpty()) {
            words.add("--jobid=" + job.job());
        }
        words.add("--exact");
        if (sharesMemory() && job.hasMemoryPerNode()) {
            words.add("--mem=0");
        }
        if (!request.has(CHOOSES_GPUS)) {
            job.gpusPerTask()
                    .map(gpus -> "--gpus-per-task=" + gpus)
                    .or(() -> job.gpusOfEach(request.workers).map(gpus -> "--gres=gpu:" + gpus))
                    .ifPresent(words::add);
        }
    }

    /// `-p gpu` is meant as two words, and `--comment=a b` as one.
    private static List<String> split(String option) {
        return option.matches("-[\\w-]+ .*") ? List.of(option.split(" +", 2)) : List.of(option);
    }
}
