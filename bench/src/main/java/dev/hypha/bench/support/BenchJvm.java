package dev.hypha.bench.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Another JVM with the class path and the options of this one. It answers in lines, and ends when its input does.
public final class BenchJvm implements AutoCloseable {
    /// Marks the lines that are meant for the parent, because libraries print too.
    private static final String ANSWER = "answer: ";

    private final String name;
    private final Process process;
    private final BufferedReader lines;

    private BenchJvm(String name, Process process) {
        this.name = name;
        this.process = process;
        this.lines = process.inputReader();
    }

    /// Starts the `main` method of a class.
    public static BenchJvm start(List<String> options, Class<?> main, Object... arguments) throws IOException {
        return launch(List.of(), options, main, arguments);
    }

    /// Starts the `main` method of a class through another command, such as `taskset -c 0`.
    public static BenchJvm launch(List<String> launcher, List<String> options, Class<?> main, Object... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(options); // which may have another class path
        command.addAll(
                List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-D" + Size.TINY + "=" + Size.isTiny()));
        command.add("-Dslf4j.internal.verbosity=WARN"); // its note about the provider would land between the rows
        command.add(main.getName());
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        return new BenchJvm(
                main.getSimpleName() + " " + List.of(arguments),
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
    }

    /// In the other JVM: sends values, which must not contain tabs.
    public static void answer(Object... values) {
        System.out.println(Stream.of(values).map(String::valueOf).collect(Collectors.joining("\t", ANSWER, "")));
    }

    /// In the other JVM: does its work and ends, whatever threads are left.
    public static void runAndEnd(Figures.Work work) {
        try {
            work.run();
        } catch (Exception e) {
            e.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    /// In the other JVM: waits until the parent has closed it, or has ended.
    public static void awaitEnd() throws IOException {
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    /// Waits for the next values.
    public List<String> read() throws IOException, InterruptedException {
        for (@Nullable String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(ANSWER)) {
                return List.of(line.substring(ANSWER.length()).split("\t", -1));
            }
        }
        throw new IOException(name + " has ended with " + process.waitFor());
    }

    /// In the other JVM: reports that it is ready, and answers each [#ask].
    public static void serve(Runs.Measurement<Integer, List<Double>> measurement) throws Exception {
        answer("ready");
        for (@Nullable String line = IO.readln(); line != null; line = IO.readln()) {
            answer(measurement.of(Integer.valueOf(line)).toArray());
        }
    }

    /// Lets the other JVM make the measurement with a number.
    public List<Double> ask(int measurement) throws IOException, InterruptedException {
        write(Integer.toString(measurement));
        return read().stream().map(Double::valueOf).toList();
    }

    /// Sends a line.
    public void write(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    /// The process.
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /// Kills it.
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
