package dev.hypha.blobs;

import dev.hypha.DataFile;
import dev.hypha.JoinScope;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// Functions that take and return files.
final class Studio {
    /// By the folders of tests, which run side by side.
    private static final Map<String, Gate> GATES = new ConcurrentHashMap<>();

    private Studio() {}

    /// Holds the calls that have its name, and lists the folders and nodes of those that have begun.
    static final class Gate {
        final CountDownLatch open = new CountDownLatch(1);
        final List<Path> folders = new CopyOnWriteArrayList<>();
        final List<String> nodes = new CopyOnWriteArrayList<>();
    }

    static Gate gate(Object name) {
        return GATES.computeIfAbsent(name.toString(), _ -> new Gate());
    }

    private static void pass(String gate) throws IOException, InterruptedException {
        gate(gate).folders.add(TaskContext.current().folder());
        gate(gate).nodes.add(TaskContext.current().node().name());
        gate(gate).open.await();
    }

    record Album(String title, List<DataFile> photos, Map<String, DataFile> extras) {}

    @DistributedFunction(idempotent = true)
    static DataFile upper(DataFile text) throws IOException {
        Path out = TaskContext.current().folder().resolve(text.name());
        return DataFile.of(Files.writeString(out, Files.readString(text.path()).toUpperCase(Locale.ROOT)));
    }

    @DistributedFunction(idempotent = true, threads = Threads.POOLED)
    static DataFile upperPooled(DataFile text) throws IOException {
        return upper(text);
    }

    @DistributedFunction(idempotent = true)
    static DataFile upperAfter(String gate, DataFile text) throws IOException, InterruptedException {
        pass(gate);
        return upper(text);
    }

    /// Only the first call waits.
    @DistributedFunction(idempotent = true)
    static DataFile upperSlowOnce(String gate, DataFile text) throws IOException, InterruptedException {
        if (text.name().equals("slow") && gate(gate).folders.isEmpty()) {
            pass(gate);
        }
        return upper(text);
    }

    @DistributedFunction(idempotent = true)
    static DataFile same(DataFile file) {
        return file;
    }

    @DistributedFunction(idempotent = true)
    static String pathOf(DataFile file) {
        return file.path().toString();
    }

    @DistributedFunction(idempotent = true)
    static DataFile buildIn(DataFile project) throws IOException {
        return DataFile.of(Files.writeString(project.path().resolve("built"), "rum"));
    }

    @DistributedFunction(idempotent = true)
    static Album sameAlbum(Album album) {
        return album;
    }

    @DistributedFunction(idempotent = true)
    static String digest(DataFile file) throws IOException {
        return Digest.of(file.path());
    }

    @DistributedFunction(idempotent = true, maxPerNode = 1)
    static long sizeAlone(String gate, DataFile file, byte[] ballast) throws IOException, InterruptedException {
        pass(gate);
        return Files.size(file.path()) + ballast.length;
    }

    @DistributedFunction(idempotent = true)
    static String digestAfter(String gate, DataFile file) throws IOException, InterruptedException {
        pass(gate);
        return digest(file);
    }

    @DistributedFunction(idempotent = true)
    static long sizes(DataFile model, DataFile input) throws IOException {
        return Files.size(model.path()) + Files.size(input.path());
    }

    /// Does what only root can do without `setWritable`.
    @DistributedFunction
    static void overwrite(DataFile file) throws IOException {
        var _ = file.path().toFile().setWritable(true);
        Files.writeString(file.path(), "scribbled");
    }

    /// Moves its file away when all calls have theirs, and writes to it when they all have done that.
    @DistributedFunction
    static void stamp(String gate, DataFile file) throws IOException, InterruptedException {
        pass(gate);
        Path own = Files.move(file.path(), TaskContext.current().folder().resolve("own"));
        pass(gate + "-moved");
        var _ = own.toFile().setWritable(true);
        Files.writeString(own, "stamp", StandardOpenOption.APPEND);
    }

    /// Changes neither the size nor the time, as a program does that edits tags.
    @DistributedFunction
    static void retag(DataFile file) throws IOException, InterruptedException {
        Thread.sleep(30); // beyond the tick in which the file has arrived
        FileTime time = Files.getLastModifiedTime(file.path());
        var _ = file.path().toFile().setWritable(true);
        Files.writeString(file.path(), "tag", StandardOpenOption.WRITE);
        Files.setLastModifiedTime(file.path(), time);
    }

    /// Programs such as gzip refuse a file with several names.
    @DistributedFunction
    static int names(DataFile file) throws IOException {
        return (Integer) Files.getAttribute(file.path(), "unix:nlink");
    }

    @DistributedFunction(maxPerNode = 1)
    static DataFile writeTo(String path, int number) throws IOException {
        return DataFile.of(
                Files.writeString(Path.of(path + TaskContext.current().node()), "" + number));
    }

    @DistributedFunction
    static void delete(DataFile file) throws IOException {
        Files.delete(file.path());
    }

    @DistributedFunction(idempotent = true)
    static DataFile split(DataFile text) throws IOException {
        Path parts = TaskContext.current().folder().resolve("parts");
        Files.createDirectories(parts.resolve("empty"));
        for (String each : Files.readAllLines(text.path())) {
            Files.writeString(parts.resolve(each), each);
        }
        return DataFile.of(parts);
    }

    @DistributedFunction
    static DataFile missing() throws IOException {
        return DataFile.of(TaskContext.current().folder().resolve("forgotten.txt"));
    }

    @DistributedFunction
    static DataFile nested(DataFile text) throws InterruptedException {
        return TaskContext.current().runtime().spawn(StudioCalls.upper(text)).join();
    }

    @DistributedFunction
    static DataFile nestedInScope(DataFile text) throws InterruptedException {
        try (JoinScope<DataFile> scope = TaskContext.current().runtime().scope()) {
            return scope.spawn(StudioCalls.upper(text)).join();
        }
    }

    @DistributedFunction
    static List<String> digestsOfChildren(DataFile file, DataFile other) throws IOException, InterruptedException {
        List<String> digests = new ArrayList<>();
        try (JoinScope<String> scope = TaskContext.current().runtime().scope()) {
            scope.each(List.of(file, other), StudioCalls::digest).forEach(each -> digests.add(each.orThrow()));
        }
        return digests.stream().sorted().toList();
    }

    @DistributedFunction
    static String describe(Object anything) {
        return anything.toString();
    }

    @DistributedFunction
    static DataFile run(List<String> command, DataFile file) throws IOException, InterruptedException {
        return TaskContext.current().run(command, file);
    }

    @DistributedFunction(idempotent = true)
    static void failInFolder(String gate) throws IOException, InterruptedException {
        try (var names = Files.list(TaskContext.current().folder())) {
            if (names.findAny().isPresent()) {
                throw new AssertionError("the folder is not empty");
            }
        }
        Files.writeString(TaskContext.current().folder().resolve("scratch"), "x");
        pass(gate);
        throw new IOException("no luck");
    }
}
