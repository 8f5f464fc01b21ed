package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;

/// What a file or a folder was at one moment, so that any later change shows, mostly without reading it.
///
/// A file that is written twice within one tick of its file system's clock keeps its time. So the snapshot of a file
/// that has just been written has a checksum, or waits for the next tick if it is large.
public final class FileSnapshot {
    /// Twice the longest tick of Linux, and more than that of Windows.
    private static final Duration TICK = Duration.ofMillis(20);

    /// That of FAT, for times without fractions.
    private static final Duration COARSE_TICK = Duration.ofSeconds(2);

    private static final int WRITE_BITS = 0222;
    private static final long CHECKED_BYTES_MAX = 1 << 20;

    /// @param statusTime when its inode has changed, which no program can set back
    private record State(FileTree.Entry file, Optional<FileTime> statusTime, OptionalLong checksum) {}

    private final FileTree tree;
    private final List<State> states = new ArrayList<>();

    private FileSnapshot(FileTree tree) {
        this.tree = tree;
    }

    public static FileSnapshot of(Path path) throws IOException {
        FileSnapshot snapshot = new FileSnapshot(FileTree.of(path));
        for (FileTree.Entry each : snapshot.tree.entries()) {
            snapshot.states.add(
                    each.isFolder() ? new State(each, Optional.empty(), OptionalLong.empty()) : stateOf(each));
        }
        return snapshot;
    }

    /// A cheaper one, of files that nothing should write to any more.
    public static FileSnapshot ofFinished(Path path) throws IOException {
        FileSnapshot snapshot = new FileSnapshot(FileTree.of(path));
        snapshot.tree
                .entries()
                .forEach(each -> snapshot.states.add(new State(each, Optional.empty(), OptionalLong.empty())));
        return snapshot;
    }

    private static State stateOf(FileTree.Entry file) throws IOException {
        Optional<FileTime> statusTime = statusTimeOf(file.path());
        Instant changed = statusTime.orElse(file.modified()).toInstant();
        Duration tick = changed.equals(changed.truncatedTo(ChronoUnit.SECONDS)) ? COARSE_TICK : TICK;
        if (isWithin(tick, changed) && file.bytes() <= CHECKED_BYTES_MAX) {
            return new State(file, statusTime, OptionalLong.of(checksumOf(file.path())));
        }
        while (isWithin(tick, changed) && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TICK.toNanos() / 4);
        }
        return new State(file, statusTime, OptionalLong.empty());
    }

    private static boolean isWithin(Duration time, Instant of) {
        return Duration.between(of, Instant.now()).abs().compareTo(time) < 0;
    }

    /// Each new name of a file changes that time. So it is empty for one with several names, and for one that is
    /// read-only, as the arguments are to which a node makes links.
    private static Optional<FileTime> statusTimeOf(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Optional.empty();
        }
        Map<String, Object> read = Files.readAttributes(file, "unix:ctime,nlink,mode");
        return Optional.ofNullable((FileTime) read.get("ctime"))
                .filter(_ -> Integer.valueOf(1).equals(read.get("nlink"))
                        && read.get("mode") instanceof Integer mode
                        && (mode & WRITE_BITS) != 0);
    }

    private static long checksumOf(Path file) throws IOException {
        return Digest.onlyChecksum().addRest(file).checksum();
    }

    public FileTree tree() {
        return tree;
    }

    /// A hash that is equal only for snapshots of the same path with the same content.
    public String identity() {
        Digest digest = new Digest();
        for (State each : states) {
            FileTree.Entry file = each.file;
            String text = file.path().toUri() + " " + file.kind();
            String version = file.isFolder()
                    ? ""
                    : file.bytes() + " " + file.modified() + " " + each.statusTime + " " + each.checksum;
            digest.add(ByteBuffer.wrap((text + " " + version + "\n").getBytes(UTF_8)));
        }
        return digest.text();
    }

    /// Tells two versions apart that were written within one tick, and so have the same time.
    public List<Long> checksumsOfNewFiles() {
        return states.stream()
                .filter(each -> each.checksum.isPresent()
                        && isWithin(COARSE_TICK, each.file.modified().toInstant()))
                .map(each -> each.checksum.getAsLong())
                .toList();
    }

    /// One of the listed files that has changed or is gone.
    public Optional<Path> changedFile() {
        return states.stream()
                .filter(FileSnapshot::hasChanged)
                .map(each -> each.file.path())
                .findFirst();
    }

    private static boolean hasChanged(State state) {
        try {
            Path path = state.file.path();
            Optional<FileTime> statusTime = state.statusTime.isPresent() ? statusTimeOf(path) : Optional.empty();
            return !state.file.isAsListed()
                    || (statusTime.isPresent() && !statusTime.equals(state.statusTime))
                    || (state.checksum.isPresent() && state.checksum.getAsLong() != checksumOf(path));
        } catch (IOException e) {
            return true;
        }
    }
}
