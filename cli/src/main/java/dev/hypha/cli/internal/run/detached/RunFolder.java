package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.classpath.JarOrigin;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonObject;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.MachineName;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The files of one detached run. Only its user can enter the folder.
///
/// | file | content | written by |
/// |---|---|---|
/// | `run.json` | the format, the [Launch], its time, and the first of the runs that it repeats | the command |
/// | `jars` | the jars that a cache may delete | the command |
/// | `job` | the id of the head job | the command |
/// | `stop` | nothing; asks the run to end | the command |
/// | `lock`, `alive` | locked while the recorder runs; its machine, with the time of its last sign of life | the
/// recorder |
/// | `output-N`, `end.json` | the [OutputLog]; the state, the exit code and the time | the recorder |
/// | `recorder.log` | what the recorder itself prints | the recorder |
/// | `progress` | one line | the program's JVM |
/// | `console.json` | the addresses of its console, with the token | the program's JVM |
record RunFolder(Path path) {
    private static final int FORMAT = 1;

    /// After this time without a sign of life, a run of another machine counts as killed.
    static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    /// The content of `run.json`.
    ///
    /// @param first the name of the run with which the repeats began
    record Description(Launch launch, Instant started, String first) {}

    /// The content of `end.json`.
    record Ending(RunStatus.State state, RunStatus.End end) {}

    String name() {
        return String.valueOf(path.getFileName());
    }

    Path recorderLog() {
        return path.resolve("recorder.log");
    }

    boolean isDescribed() {
        return Files.exists(path.resolve("run.json"));
    }

    /// Keeps the jars of a launch, and stores it with their new paths.
    void describe(Launch launch, String first) throws IOException {
        Launch kept = launch.with(
                keep(launch.code().ofHypha(), "hypha"), keep(launch.code().ofProgram(), "program"));
        JsonObject json = JsonObject.empty()
                .set("format", FORMAT)
                .set("started", now().toString())
                .set("first", first);
        write("run.json", JsonOutput.of(json.set("launch", kept.json().fields()).fields()));
    }

    /// Each has a folder of its own, as two may have one name.
    private List<Launch.Jar> keep(List<Launch.Jar> jars, String group) throws IOException {
        List<Launch.Jar> kept = new ArrayList<>();
        for (Launch.Jar each : jars) {
            if (each.keptAs().isEmpty()) {
                kept.add(each);
                continue;
            }
            Path original = Path.of(each.path());
            Path link = Files.createDirectories(path.resolve("jars", group + "-" + kept.size()))
                    .resolve(each.keptAs().get());
            try {
                Files.createLink(link, original);
            } catch (IOException | UnsupportedOperationException e) {
                Files.copy(original, link);
            }
            JarOrigin.pass(original, link);
            kept.add(new Launch.Jar(link.toString(), each.keptAs()));
        }
        return kept;
    }

    Description description() throws IOException {
        JsonObject json = JsonObject.parse(Files.readString(path.resolve("run.json")));
        if (json.number("format") != FORMAT) {
            throw LaunchException.ofDetachedRun(path + " has the format " + json.text("format")
                    + ", and this Hypha reads " + FORMAT + "; use the Hypha that has started that run");
        }
        return new Description(
                Launch.of(json.object("launch")), Instant.parse(json.text("started")), json.text("first"));
    }

    void noteJob(String id) throws IOException {
        write("job", id);
    }

    Optional<String> job() throws IOException {
        return read("job");
    }

    void askToStop() throws IOException {
        Files.write(path.resolve("stop"), new byte[0]); // needs no room
    }

    boolean isAskedToStop() {
        return Files.exists(path.resolve("stop"));
    }

    void noteProgress(String line) throws IOException {
        Path draft = Files.writeString(path.resolve("progress.new"), line);
        AtomicFiles.rename(draft, path.resolve("progress"));
    }

    String progress() throws IOException {
        return read("progress").orElse("");
    }

    void noteConsole(ConsoleAccess access) throws IOException {
        write("console.json", access.json().line());
    }

    Optional<ConsoleAccess> console() throws IOException {
        Optional<String> text = read("console.json");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        ConsoleAccess stored = ConsoleAccess.of(JsonObject.parse(text.get()));
        return Optional.of(new ConsoleAccess(
                stored.address(), stored.urls(), read("alive").filter(it -> !it.equals(MachineName.get()))));
    }

    /// For the recorder, which keeps the result open. On a disk without locks, its signs of life must do.
    FileChannel claim() throws IOException {
        FileChannel lock = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            lock.lock();
        } catch (IOException e) {
            Files.delete(path.resolve("lock"));
        }
        write("alive", MachineName.get());
        return lock;
    }

    void showLife() throws IOException {
        Files.setLastModifiedTime(path.resolve("alive"), FileTime.from(Instant.now()));
    }

    /// Empty until the recorder has begun.
    Optional<Instant> lastSignOfLife() throws IOException {
        return read("alive").isEmpty() // NFS asks for a file's time anew when it is opened
                ? Optional.empty()
                : Optional.of(Files.getLastModifiedTime(path.resolve("alive"))
                        .toInstant()
                        .truncatedTo(ChronoUnit.MILLIS));
    }

    /// Whether the recorder runs, after it has begun.
    boolean isAlive() throws IOException {
        if (read("alive").equals(Optional.of(MachineName.get())) && Files.exists(path.resolve("lock"))) {
            try (FileChannel lock = FileChannel.open(path.resolve("lock"))) {
                return lock.tryLock(0, Long.MAX_VALUE, true) == null;
            }
        }
        return lastSignOfLife()
                .filter(last -> last.plus(SILENCE_MAX).isAfter(Instant.now()))
                .isPresent();
    }

    void noteEnd(RunStatus.State state, int exitCode) throws IOException {
        write(
                "end.json",
                JsonObject.empty()
                        .set("state", DisplayText.lower(state))
                        .set("exitCode", exitCode)
                        .set("ended", now().toString())
                        .line());
    }

    Optional<Ending> ending() throws IOException {
        Optional<String> text = read("end.json");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        JsonObject json = JsonObject.parse(text.get());
        return Optional.of(new Ending(
                RunStatus.State.of(json.text("state")),
                new RunStatus.End((int) json.number("exitCode"), Instant.parse(json.text("ended")))));
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.MILLIS);
    }

    private void write(String name, String text) throws IOException {
        AtomicFiles.replace(path.resolve(name), text + "\n", AtomicFiles.SECRET);
    }

    private Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(Files.readString(path.resolve(name)).strip());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
