package dev.hypha.testkit.soak;

import dev.hypha.TaskContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A log in which functions record their real executions. It is in memory if all nodes are in this JVM. Otherwise
/// there is a file for each process, which remains if the process is killed. Thread-safe.
final class ExecutionLog {
    private static final String MEMORY = "memory:";
    private static final Map<String, ExecutionLog> BY_NAME = new ConcurrentHashMap<>();

    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
    private final String name;
    private final Map<Path, Long> read = new ConcurrentHashMap<>();

    private ExecutionLog(String name) {
        this.name = name;
    }

    /// An entry of a function.
    ///
    /// @param task the task's id
    /// @param attempt the number of the attempt
    /// @param what `start` or `end`
    /// @param once whether the function may run only once
    record Entry(String task, int attempt, String what, boolean once) {
        static Entry parse(String line) {
            String[] parts = line.split(" ", -1);
            return new Entry(parts[0], Integer.parseInt(parts[1]), parts[2], parts[3].equals("once"));
        }

        @Override
        public String toString() {
            return task + " " + attempt + " " + what + " " + (once ? "once" : "again");
        }
    }

    /// A ledger for nodes of this JVM.
    static ExecutionLog inMemory(String name) {
        return BY_NAME.computeIfAbsent(MEMORY + name, ExecutionLog::new);
    }

    /// A ledger for several processes.
    static ExecutionLog inFiles(Path directory) {
        return new ExecutionLog(directory.toString());
    }

    /// The name by which functions find the log.
    String name() {
        return name;
    }

    /// Writes an entry of the task that runs on this thread.
    ///
    /// @param name the name of the log
    static void write(String name, String what, boolean once) {
        TaskContext task = TaskContext.current();
        Entry entry = new Entry(task.id().toString(), task.attempt(), what, once);
        ExecutionLog ledger = BY_NAME.computeIfAbsent(name, ExecutionLog::new);
        if (name.startsWith(MEMORY)) {
            ledger.entries.add(entry);
        } else {
            ledger.append(entry);
        }
    }

    /// Writes each entry with a single system call, so that a kill leaves only complete lines. Earlier lines are
    /// already in the kernel.
    private synchronized void append(Entry entry) {
        Path file = Path.of(name, ProcessHandle.current().pid() + ".ledger");
        // opened each time: the interrupt of a cancelled task closes its channel, which must not affect other
        // tasks
        boolean interrupted = Thread.interrupted();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            int unusedAsFilesTakeAll = channel.write(ByteBuffer.wrap((entry + "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger " + file + " cannot be written", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// The entries since the last call.
    List<Entry> take() throws IOException {
        List<Entry> taken = new ArrayList<>();
        for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
            taken.add(entry);
        }
        if (!name.startsWith(MEMORY)) {
            try (var files = Files.list(Path.of(name))) {
                for (Path file : (Iterable<Path>) files::iterator) {
                    takeFrom(file, taken);
                }
            }
        }
        return taken;
    }

    private void takeFrom(Path file, List<Entry> taken) throws IOException {
        long from = read.getOrDefault(file, 0L);
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) (channel.size() - from));
            int unusedAsTheBufferKnows = channel.read(bytes, from);
            String text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            whole.lines().map(Entry::parse).forEach(taken::add);
            read.put(file, from + whole.length());
        }
    }
}
