package dev.hypha.cli.internal.run.detached;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.HiddenVariables;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.TypedPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The runs in a folder of this machine. Other machines may have the same folder.
public final class LocalRuns implements Runs {
    private static final Pattern NAME = Pattern.compile("([a-z0-9_]+)-(\\d{1,9})");
    private static final Duration LOOK_PERIOD = Duration.ofMillis(50);
    private static final Duration READ_MAX = Duration.ofSeconds(1);
    private static final Duration START_MAX = Duration.ofMinutes(1);

    private final Path root;
    private final Map<String, String> environment;
    private final HeadJob headJobs = new HeadJob();

    /// The runs below the user's `XDG_STATE_HOME`.
    public LocalRuns(Map<String, String> environment) {
        this.environment = environment;
        String states = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        root = (states.isBlank() ? Path.of(home, ".local", "state") : Path.of(states))
                .resolve("hypha", "runs")
                .toAbsolutePath();
    }

    @Override
    public Launch receive(Launch launch) {
        return launch;
    }

    @Override
    public RunStatus start(Launch launch, Map<String, String> variables) throws IOException, InterruptedException {
        Path folder =
                TypedPath.expand(launch.folder(), environment).toAbsolutePath().normalize();
        return start(launch.in(folder.toString()), Optional.empty(), variables);
    }

    @Override
    public RunStatus again(String name, Map<String, String> variables) throws IOException, InterruptedException {
        RunFolder.Description earlier = find(name).description();
        for (RunFolder each : folders()) {
            if (each.description().first().equals(earlier.first())) {
                requireEnded(each);
            }
        }
        for (Launch.Jar each : earlier.launch().jars()) {
            if (!Files.exists(Path.of(each.path()))) {
                throw LaunchException.ofDetachedRun(
                        name + " needs " + each.path() + ", which is gone; start it anew with hypha run");
            }
        }
        return start(earlier.launch(), Optional.of(earlier.first()), variables);
    }

    private RunStatus start(Launch launch, Optional<String> first, Map<String, String> variables)
            throws IOException, InterruptedException {
        if (!Files.isDirectory(Path.of(launch.folder()))) {
            throw LaunchException.ofDetachedRun(
                    "the working folder " + launch.folder() + " does not exist; create it, or choose another");
        }
        RunFolder folder = newFolder(launch.code().mainClass());
        try {
            folder.describe(launch, first.orElse(folder.name()));
            ProcessBuilder recorder = new ProcessBuilder(
                    RecorderMain.command(folder, folder.description().launch()));
            HiddenVariables.hide(variables, recorder.environment());
            if (launch.headJob().isPresent()) {
                folder.noteJob(HeadJob.submit(
                        folder,
                        recorder.directory(new File(launch.folder())),
                        launch.headJob().get()));
            } else {
                startHere(folder, recorder);
            }
        } catch (IOException | LaunchException e) {
            NodeFolder.deleteTree(folder.path());
            throw e;
        }
        return statusOf(folder);
    }

    private static void startHere(RunFolder folder, ProcessBuilder recorder) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(Logout.ofThisProcess().commandPrefix());
        command.addAll(recorder.command());
        Process process = recorder.command(OwnSession.command(command).command())
                .redirectErrorStream(true)
                .redirectOutput(folder.recorderLog().toFile())
                .start();
        process.getOutputStream().close();
        long begun = System.nanoTime();
        for (boolean hasEnded = false; folder.lastSignOfLife().isEmpty(); hasEnded = process.waitFor(LOOK_PERIOD)) {
            if (hasEnded || System.nanoTime() - begun > START_MAX.toNanos()) {
                process.destroyForcibly();
                throw LaunchException.ofDetachedRun("the run does not start ("
                        + DisplayText.line(new String(Files.readAllBytes(folder.recorderLog()), UTF_8).strip())
                        + "); try it without --detach and --on");
            }
        }
    }

    /// Numbers the runs of each main class.
    private RunFolder newFolder(String mainClass) throws IOException {
        String stem = mainClass
                .substring(mainClass.lastIndexOf('.') + 1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]", "_");
        try {
            Files.createDirectories(root);
            long last = folders().stream()
                    .map(each -> NAME.matcher(each.name()))
                    .filter(name -> name.matches() && name.group(1).equals(stem))
                    .mapToLong(name -> Long.parseLong(name.group(2)))
                    .max()
                    .orElse(0);
            for (long number = last + 1; ; number++) {
                try {
                    return new RunFolder(Files.createDirectory(
                            root.resolve(stem + "-" + number), AtomicFiles.attributes(root, "rwx------")));
                } catch (FileAlreadyExistsException e) {
                    // Another command has just taken it.
                }
            }
        } catch (IOException e) {
            throw LaunchException.ofDetachedRun("no folder can be made in " + root + " (" + FileTrouble.of(e)
                    + "); set XDG_STATE_HOME to a folder that can be written");
        }
    }

    @Override
    public List<String> missing(String name, List<String> paths) throws IOException {
        Path folder = Path.of(find(name).description().launch().folder());
        return paths.stream()
                .filter(each -> !Files.exists(folder.resolve(each)))
                .toList();
    }

    @Override
    public List<RunStatus> list() throws IOException, InterruptedException {
        List<RunStatus> all = new ArrayList<>();
        for (RunFolder each : folders()) {
            all.add(statusOf(each));
        }
        all.sort(Comparator.comparing(RunStatus::started));
        return all;
    }

    @Override
    public RunStatus status(String name) throws IOException, InterruptedException {
        return statusOf(find(name));
    }

    @Override
    public Optional<ConsoleAccess> console(String name) throws IOException, InterruptedException {
        RunFolder folder = find(name);
        return statusOf(folder).end().isPresent() ? Optional.empty() : folder.console();
    }

    /// The ending is read last, because a recorder that is gone may have written it a moment ago.
    private RunStatus statusOf(RunFolder folder) throws IOException, InterruptedException {
        RunFolder.Description description = folder.description();
        Optional<RunStatus.State> living =
                folder.ending().isPresent() ? Optional.empty() : livingState(folder, description.started());
        Optional<RunFolder.Ending> ending = folder.ending();
        if (living.isEmpty() && ending.isEmpty()) {
            Optional<Instant> last = folder.lastSignOfLife();
            ending = Optional.of(
                    last.isEmpty() && folder.isAskedToStop()
                            ? new RunFolder.Ending(
                                    RunStatus.State.STOPPED,
                                    new RunStatus.End(RunStatus.End.SIGTERM, description.started()))
                            : new RunFolder.Ending(
                                    RunStatus.State.KILLED,
                                    new RunStatus.End(RunStatus.End.SIGKILL, last.orElse(description.started()))));
        }
        return new RunStatus(
                folder.name(),
                ending.map(RunFolder.Ending::state).or(() -> living).orElseThrow(),
                ending.map(RunFolder.Ending::end),
                description.started(),
                description.launch().folder(),
                folder.progress(),
                description.launch().variables());
    }

    /// Empty if no recorder runs, and none will begin.
    private Optional<RunStatus.State> livingState(RunFolder folder, Instant started)
            throws IOException, InterruptedException {
        boolean hasBegun = folder.lastSignOfLife().isPresent();
        Optional<String> job = folder.job();
        if (!hasBegun && job.isPresent() && headJobs.isListed(job.get())) {
            return Optional.of(RunStatus.State.QUEUED);
        }
        boolean isStarting =
                !hasBegun && job.isEmpty() && started.plus(START_MAX).isAfter(Instant.now());
        return isStarting || folder.isAlive() ? Optional.of(RunStatus.State.RUNNING) : Optional.empty();
    }

    @Override
    public Piece read(String name, long position) throws IOException, InterruptedException {
        RunFolder folder = find(name);
        for (long begun = System.nanoTime();
                System.nanoTime() - begun < READ_MAX.toNanos()
                        && folder.ending().isEmpty();
                Thread.sleep(LOOK_PERIOD)) {
            OutputLog.Records records = OutputLog.read(folder.path(), position);
            if (!records.text().isEmpty()) {
                return new Piece(records, Optional.empty());
            }
        }
        RunStatus status = statusOf(folder); // first, so that no output can follow an end
        OutputLog.Records records = OutputLog.read(folder.path(), position);
        return new Piece(
                records,
                Optional.of(status)
                        .filter(it -> it.end().isPresent() && records.text().isEmpty()));
    }

    @Override
    public void stop(String name) throws IOException, InterruptedException {
        RunFolder folder = find(name);
        RunStatus status = statusOf(folder);
        if (status.end().isEmpty()) {
            folder.askToStop();
        }
        if (status.state() == RunStatus.State.QUEUED) {
            headJobs.withdraw(folder.job().orElseThrow());
        }
    }

    @Override
    public void remove(String name) throws IOException, InterruptedException {
        RunFolder folder = find(name);
        requireEnded(folder);
        NodeFolder.deleteTree(folder.path());
    }

    private void requireEnded(RunFolder folder) throws IOException, InterruptedException {
        if (statusOf(folder).end().isEmpty()) {
            throw LaunchException.ofDetachedRun(
                    folder.name() + " has not ended; wait for it, or end it with hypha runs stop");
        }
    }

    private RunFolder find(String name) {
        if (!NAME.matcher(name).matches() || !new RunFolder(root.resolve(name)).isDescribed()) {
            throw LaunchException.ofDetachedRun("there is no run '" + DisplayText.line(name) + "' in " + root
                    + "; hypha runs ls lists them, and --on HOST those of another machine");
        }
        return new RunFolder(root.resolve(name));
    }

    private List<RunFolder> folders() throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(root)) {
            return all.map(RunFolder::new)
                    .filter(each -> NAME.matcher(each.name()).matches() && each.isDescribed())
                    .toList();
        }
    }

    @Override
    public void close() {}
}
