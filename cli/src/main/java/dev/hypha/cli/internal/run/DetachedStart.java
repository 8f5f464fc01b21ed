package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.run.description.JvmOptions;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.detached.Launch;
import dev.hypha.cli.internal.run.detached.RunPlace;
import dev.hypha.cli.internal.run.detached.RunStatus;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.run.program.CommandJars;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.support.DisplayText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Hands a program that is ready to run over to a detached run, here or on the host of `--on`.
record DetachedStart(RunPlace place, DetachOptions options, ConsoleOptions console, RunCache cache, Messages messages) {
    private static final List<String> JAVA_OPTIONS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dio.netty.jfr.enabled=false");

    /// @param words the command line, from `run` on
    Launch describe(List<String> words, Program program, RunDescription.ForWorkers workers) throws IOException {
        boolean isHere = place.host().isEmpty();
        RunDescription.ForWorkers onlyDefaults = new RunDescription.ForWorkers(
                List.of(), Map.of(), Map.of(), workers.keepDefaults() && !isHere, Optional.empty());
        // Here, the run inherits the variables with the user's options.
        JvmOptions given = isHere ? JvmOptions.of(List.of()) : JvmOptions.ofThisJvm(List.of());
        RunDescription jvm = RunDescription.of(program, given, onlyDefaults).forOtherMachines();

        List<String> javaOptions = new ArrayList<>(JAVA_OPTIONS);
        javaOptions.add("-Dstdout.encoding=" + System.out.charset());
        javaOptions.add("-Dstderr.encoding=" + System.err.charset());
        javaOptions.addAll(jvm.workerArguments());
        Optional<String> classCache =
                Optional.ofNullable(System.getProperty("hypha.aot.cache")).filter(_ -> isHere);
        classCache.ifPresent(file -> javaOptions.addAll(
                WorkerMain.withClassCache(List.of("-Dhypha.aot.cache=" + file), "-XX:AOTCache=" + file)));

        List<String> all = new ArrayList<>(words);
        jvm.privateProperties().forEach((name, value) -> all.add(1, "-D" + name + "=" + value));
        return new Launch(
                all,
                options.folder().orElse(isHere ? Path.of("").toAbsolutePath().toString() : "~"),
                new Launch.Code(
                        isHere ? hyphaHere() : hyphaForHost(program, words),
                        jarsOf(program),
                        program.mainClass(),
                        program.seesDurable()),
                javaOptions,
                Stream.concat(workers.variables().keySet().stream(), isHere ? storeVariables() : Stream.empty())
                        .distinct()
                        .toList(),
                options.headJob());
    }

    /// A repeat from a shell without them would ask another store.
    private static Stream<String> storeVariables() {
        return System.getenv().keySet().stream()
                .filter(name -> name.startsWith("HYPHA_S3_"))
                .sorted();
    }

    private static List<Launch.Jar> hyphaHere() {
        return ClassPathEntry.ofThisJvm().stream()
                .map(each -> each.path().toAbsolutePath())
                .filter(Files::exists)
                .map(each -> new Launch.Jar(each.toString(), Optional.empty()))
                .toList();
    }

    private List<Launch.Jar> hyphaForHost(Program program, List<String> words) throws IOException {
        boolean namesBuckets = words.stream().anyMatch(word -> word.matches("(?is).*(s3://|HYPHA_S3_).*"));
        return CommandJars.with(program, namesBuckets, console.isWanted(), cache).entrySet().stream()
                .map(each -> new Launch.Jar(each.getKey().toString(), Optional.of(each.getValue())))
                .toList();
    }

    /// A jar that is no copy looks for files beside itself, so on this machine it stays where it is.
    private List<Launch.Jar> jarsOf(Program program) {
        return program.jars().stream()
                .map(jar -> new Launch.Jar(
                        jar.toString(),
                        Optional.of(String.valueOf(jar.getFileName()))
                                .filter(_ -> place.host().isPresent() || cache.has(jar))))
                .toList();
    }

    /// Starts the run, and names the arguments that seem to mean files of this machine.
    RunStatus start(Runs runs, Launch launch, Map<String, String> variables, List<String> arguments)
            throws IOException, InterruptedException {
        RunStatus run = runs.start(launch, variables);
        List<String> local = arguments.stream()
                .map(word -> word.replaceFirst("^--?[\\w.-]+=", ""))
                .filter(word -> place.host().isPresent() && !word.isEmpty() && new File(word).exists())
                .distinct()
                .toList();
        for (String each : runs.missing(run.name(), local)) {
            messages.say(DisplayText.line(each) + " exists on this machine, but not for the run in " + run.folder()
                    + " on " + place.host().orElseThrow() + "; paths are the host's, so copy an input there first");
        }
        return run;
    }
}
