package dev.hypha.core.internal.callee;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.DataFile;
import dev.hypha.ProgramFailedException;
import dev.hypha.TaskContext;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/// The files of one attempt: its [TaskContext#folder], and beside that the output of its programs, so that the folder
/// as a whole can be a result. Nothing exists before its first use. Thread safe.
public final class TaskFolder {
    /// The prefix of the folder in which a node has those of all its attempts.
    public static final String FOLDERS = "hypha-tasks-";

    private static final int TAIL_BYTES = 2_000;
    private static final int TAIL_LINES = 10;
    private static final int COMMAND_CHARS_MAX = 300;

    private final Path top;
    private final AtomicInteger programs = new AtomicInteger();
    private boolean isDeleted;

    public TaskFolder(Path top) {
        this.top = top;
    }

    /// The folder above all its files.
    public Path top() {
        return top;
    }

    /// Does what [TaskContext#folder] describes.
    public synchronized Path work() throws IOException {
        if (isDeleted) {
            throw new IOException("the call has ended, and its folder is deleted");
        }
        Path work = top.resolve("work");
        return Files.isDirectory(work) ? work : Files.createDirectories(work);
    }

    /// Does what [TaskContext#run] describes. The output goes to files, so that it takes no heap and no thread.
    public DataFile run(TaskContext task, Object... command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>();
        addWords(command, words);
        if (words.isEmpty()) {
            throw new IllegalArgumentException("run needs the name of a program");
        }
        ProcessBuilder builder = new ProcessBuilder(words).directory(work().toFile());
        Path output = Files.createDirectory(top.resolve("program-" + programs.incrementAndGet()))
                .resolve("output");
        Path errors = output.resolveSibling("errors");
        Process program = start(task, builder.redirectOutput(output.toFile()).redirectError(errors.toFile()));
        program.getOutputStream().close();
        int exitCode = program.waitFor();
        if (exitCode != 0) {
            String said = tailOf(Files.size(errors) > 0 ? errors : output);
            throw new ProgramFailedException(
                    "HYP-FILE-006 " + words.getFirst() + " has ended with exit code " + exitCode
                            + (said.isEmpty() ? ", and without output" : ": " + said) + "\n(command: " + textOf(words)
                            + ")",
                    exitCode);
        }
        Files.delete(errors);
        return DataFile.of(output);
    }

    private static void addWords(Object part, List<String> words) {
        switch (Objects.requireNonNull(part, "a word of the command is null")) {
            case Object[] all -> Arrays.stream(all).forEach(each -> addWords(each, words));
            case Collection<?> all -> all.forEach(each -> addWords(each, words));
            default -> words.add(part.toString());
        }
    }

    private static Process start(TaskContext task, ProcessBuilder builder) throws IOException {
        try {
            return task.start(builder);
        } catch (IOException e) {
            String name = builder.command().getFirst();
            throw new IOException(
                    "HYP-FILE-006 node " + task.node() + " cannot start '" + name + "' ("
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage() + "); "
                            + (name.contains(" ")
                                    ? "pass each word of the command as an argument of its own"
                                    : "install it there, or name its whole path"),
                    e);
        }
    }

    private static String tailOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - TAIL_BYTES));
            List<String> lines = new String(in.readNBytes(TAIL_BYTES), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        }
    }

    private static String textOf(List<String> words) {
        String text = String.join(" ", words);
        return text.length() <= COMMAND_CHARS_MAX ? text : text.substring(0, COMMAND_CHARS_MAX) + "...";
    }

    /// Deletes it, also if another process has created it.
    public synchronized void delete() {
        isDeleted = true;
        if (Files.exists(top)) {
            TemporaryFolder.delete(top);
        }
    }
}
