package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.classpath.CommonPoolThreads;
import dev.hypha.cli.internal.run.description.JvmOptions;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.detached.DetachedRun;
import dev.hypha.cli.internal.run.detached.Follower;
import dev.hypha.cli.internal.run.detached.Launch;
import dev.hypha.cli.internal.run.detached.RunPlace;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.run.program.MainMethod;
import dev.hypha.cli.internal.run.program.ModuleAccess;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.ProgramReader;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.CallReport;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.SmallArchive;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Reads the command line of `hypha run`, and starts a [Run].
@Command(
        name = "run",
        description = "Runs a program with workers here, over SSH, on Kubernetes or Slurm, or in a cluster.",
        customSynopsis = "hypha run [OPTIONS] PROGRAM [ARGUMENTS...]",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  hypha run Thumbnails.java photos small",
            "  hypha run --ssh big-1,ann@big-2 --class-path 'lib/*' shop.jar",
            "  hypha run --kubernetes 20 --cpus 4 --memory 8GB shop.jar",
            "  hypha run --slurm 20 --cpus 16 --slurm-option=--time=2:00:00 shop.jar",
            "  hypha run --on login.example.org --detach --slurm 20 shop.jar",
            "  hypha run --config hypha.yaml --deploy-key deploy.key shop.jar",
            "",
            "The program reaches the workers by DistributedRuntime.open(). With --on, it runs",
            "on that host, and the paths in other options and in its arguments are the host's.",
            "What workers print, and a summary, go to standard error. docs/run.md is the guide.",
            "Exit code: the program's; 1 if it could not start; 2: wrong usage."
        })
final class RunCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "PROGRAM",
            hideParamSyntax = true,
            description =
                    "One or more .java files, a jar, a Maven project, or a folder of classes or sources. All that follows goes to the program.")
    private List<String> words = List.of();

    @Mixin
    private ProgramOptions programOptions = new ProgramOptions();

    @Option(
            names = "-D",
            paramLabel = "NAME=VALUE",
            mapFallbackValue = "",
            description = "A system property for the program and its workers; repeat for more.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--keep-results", description = "Use remembered results although code or settings have changed.")
    private boolean keepsResults;

    @Option(names = "--report", paramLabel = "FILE", description = "List each call in this file, as JSON Lines.")
    private @Nullable Path report;

    @Mixin
    private ConsoleOptions console = new ConsoleOptions();

    @Mixin
    private RunPlace place = new RunPlace();

    @Mixin
    private DetachOptions detachOptions = new DetachOptions();

    @Mixin
    private OutputFormat format = new OutputFormat();

    @ArgGroup(validate = false, order = 1, heading = "%nWorkers that start and end with the program:%n")
    private @Nullable WorkerOptions ownWorkers;

    @ArgGroup(validate = false, order = 2, heading = "%nThey run on this machine, or over SSH:%n")
    private @Nullable SshOptions ssh;

    @ArgGroup(validate = false, order = 3, heading = "%nOr on Kubernetes:%n")
    private @Nullable KubernetesOptions kubernetes;

    @ArgGroup(validate = false, order = 4, heading = "%nOr on Slurm:%n")
    private @Nullable SlurmOptions slurm;

    @ArgGroup(validate = false, order = 5, heading = "%nOr a cluster that runs already:%n")
    private @Nullable ClusterOptions cluster;

    private final Optional<DetachedRun> detached;

    /// @param detached the run that this JVM is for, whose command line it gets
    RunCommand(Surroundings surroundings, Optional<DetachedRun> detached) {
        super(surroundings);
        this.detached = detached;
    }

    @Override
    public Integer call() throws InterruptedException {
        CommonPoolThreads.register();
        Messages messages = new Messages(System.err);
        setProperties();
        RunDescription.ForWorkers forWorkers = describeWorkers();
        boolean handsOver =
                detached.isEmpty() && (detachOptions.detaches() || place.host().isPresent());
        checkOptions(handsOver);
        try {
            RunCache cache =
                    RunCache.open(surroundings().environment(), surroundings().clock());
            return handsOver ? handOver(forWorkers, cache, messages) : runHere(forWorkers, cache, messages);
        } catch (IOException e) {
            throw LaunchException.ofProgram("the program's files cannot be prepared: " + e.getMessage() + " ("
                    + FileTrouble.of(e) + "); if that is Hypha's cache, set XDG_CACHE_HOME to a folder with room");
        }
    }

    private void checkOptions(boolean handsOver) {
        if (detached.isPresent()) {
            return;
        } else if (place.host().isEmpty() && (wasGiven("--on-dir") || wasGiven("--on-config"))) {
            throw wrong("--on-dir and --on-config need --on with the host");
        } else if (!handsOver && detachOptions.headJob().isPresent()) {
            throw wrong("--head-job and --head-option need --on or --detach");
        } else if (!detachOptions.detaches() && format.isJson()) {
            throw wrong(
                    "-o json needs --detach, as standard output is the program's; --report lists the calls as JSON");
        }
        if (ownWorkers != null && ownWorkers.hasCommonBucket() && SmallArchive.isInUse()) {
            throw wrong(SmallArchive.lacks("buckets"));
        }
        try {
            console.check();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
        if (cluster != null && place.host().isPresent()) {
            throw wrong("--on sends the small archive, which lacks runs on a running cluster; install the full one on"
                    + " that host, and use --detach there");
        } else if ((console.isWanted() || cluster != null) && SmallArchive.isInUse()) {
            throw wrong(SmallArchive.lacks(console.isWanted() ? "--console" : "runs on a running cluster"));
        }
    }

    private int runHere(RunDescription.ForWorkers forWorkers, RunCache cache, Messages messages)
            throws IOException, InterruptedException {
        if (slurm != null && detached.isPresent() && detachOptions.headJob().isPresent()) {
            slurm.askForOwnJobs();
        }
        Workers workers = chooseWorkers(cache, messages);
        Program program = detached.isPresent() ? detached.get().program() : readProgram(cache);
        RunDescription description = RunDescription.of(program, enter(program, messages), forWorkers);
        Run.Outputs outputs = new Run.Outputs(
                messages, Optional.ofNullable(report).map(file -> CallReport.open(file, messages)), console, place);
        Run run = new Run(description, workers, outputs, cache);
        return run.execute(ProgramWords.split(words).arguments(), detached);
    }

    private int handOver(RunDescription.ForWorkers forWorkers, RunCache cache, Messages messages)
            throws IOException, InterruptedException {
        try (Runs runs = openRuns(messages)) {
            Program program = readProgram(cache);
            var _ = MainMethod.of(program);
            DetachedStart start = new DetachedStart(place, detachOptions, console, cache, messages);
            Launch launch = runs.receive(start.describe(commandLine(), program, forWorkers));
            Follower.Start started = () -> start.start(
                    runs,
                    launch,
                    forWorkers.variables(),
                    ProgramWords.split(words).arguments());
            Follower follower = new Follower(runs, place, messages);
            return detachOptions.detaches()
                    ? follower.startAndLeave(started, format, out())
                    : follower.startAndFollow(started);
        }
    }

    private Runs openRuns(Messages messages) throws IOException {
        try {
            return place.open(surroundings(), messages);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private Program readProgram(RunCache cache) throws IOException {
        return programOptions.read(
                ProgramWords.split(words).files(),
                new ProgramReader(cache, err(), surroundings().environment()));
    }

    private void setProperties() {
        properties.forEach((name, value) -> {
            if (name.isEmpty()) {
                throw wrong("-D needs a name, as in -Dshop.tax=7");
            } else if (JvmOptions.isReadAtStart(name)) {
                throw wrong("Java reads " + name + " when it starts; write JDK_JAVA_OPTIONS=-D" + name
                        + "=VALUE hypha run");
            }
            System.setProperty(name, value);
        });
        if (keepsResults) {
            System.setProperty("hypha.remember.keep", "true");
        }
    }

    private RunDescription.ForWorkers describeWorkers() {
        try {
            return ownWorkers == null
                    ? RunDescription.ForWorkers.NOTHING
                    : ownWorkers.describe(surroundings().environment());
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /// Makes this JVM that of the program, and returns the options that it then has.
    private JvmOptions enter(Program program, Messages messages) throws IOException {
        ProgramJvm jvm = new ProgramJvm(messages);
        jvm.appendToClassPath(program);
        jvm.showToolsTo(program.classes());
        List<String> added =
                new ArrayList<>(detached.map(run -> run.launch().javaOptions()).orElse(List.of()));
        for (ModuleAccess each : ModuleAccess.of(program.jars().getFirst())) {
            jvm.grant(each);
            added.add(each.option());
        }
        properties.forEach((name, value) -> added.add("-D" + name + "=" + value));
        return JvmOptions.ofThisJvm(added);
    }

    private Workers chooseWorkers(RunCache cache, Messages messages) throws InterruptedException {
        List<HostOptions> elsewhere = Stream.of(
                        Optional.ofNullable(ssh), Optional.ofNullable(kubernetes), Optional.ofNullable(slurm))
                .<HostOptions>flatMap(Optional::stream)
                .toList();
        if (cluster != null && (ownWorkers != null || !elsewhere.isEmpty())) {
            throw wrong(
                    "a running cluster has its own workers; give either its options, or those such as --ssh and --workers");
        }
        try {
            return cluster != null
                    ? cluster.workers(surroundings().environment(), cache, messages)
                    : Objects.requireNonNullElseGet(ownWorkers, WorkerOptions::new)
                            .workers(elsewhere, surroundings().environment(), cache, messages);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }
}
