package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.ConsensusEngine.Replayed;
import dev.hypha.coordination.spi.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/// Reads the snapshot and the log in the folder of a group, without Raft and without changing them.
final class StoredGroup {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");

    private StoredGroup() {}

    private record Snapshot(Path file, long term, long index) {}

    /// Applies the latest intact snapshot, and the entries after it up to the first that is damaged or missing.
    static <C> Replayed replay(Path group, Replica<C, ?> replica) throws IOException {
        long term = 0;
        long index = -1;
        long newestKnown = new SyncedMark(group).read().orElse(-1);
        for (Snapshot snapshot : snapshotsIn(group)) {
            newestKnown = Math.max(newestKnown, snapshot.index());
            if (isIntact(snapshot.file())) {
                replica.restore(Files.readAllBytes(snapshot.file()));
                term = snapshot.term();
                index = snapshot.index();
                break;
            }
        }
        for (Path file : SegmentFile.listIn(group)) {
            SegmentFile segment = new SegmentFile(file);
            for (LogEntryProto entry : segment.entries()) {
                if (entry.getIndex() == index + 1) {
                    for (byte[] command : RatisMachine.commandsOf(entry)) {
                        Object unusedResult = replica.apply(entry.getIndex(), replica.decode(command), 0);
                    }
                    term = entry.getTerm();
                    index = entry.getIndex();
                }
            }
            boolean hasLost = segment.hasFlaw() && (!SegmentFile.isOpen(file) || segment.continuesAfterFlaw());
            newestKnown = Math.max(newestKnown, hasLost ? segment.nextIndex() : segment.nextIndex() - 1);
        }
        if (index < 0 && newestKnown >= 0) {
            throw new IOException("neither a snapshot nor the beginning of the log is intact");
        }
        return new Replayed(
                term,
                index,
                newestKnown > index
                        ? Optional.of("entry " + (index + 1) + " of its log is damaged or missing")
                        : Optional.empty());
    }

    /// The latest first.
    private static List<Snapshot> snapshotsIn(Path group) throws IOException {
        if (Files.notExists(group.resolve("sm"))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(group.resolve("sm"))) {
            return files.<Snapshot>mapMulti((file, found) -> {
                        Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
                        if (name.matches()) {
                            found.accept(
                                    new Snapshot(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
                        }
                    })
                    .sorted(Comparator.comparingLong(Snapshot::index).reversed())
                    .toList();
        }
    }

    private static boolean isIntact(Path snapshot) {
        try {
            @Nullable MD5Hash saved = MD5FileUtil.readStoredMd5ForFile(snapshot.toFile());
            return saved == null || saved.equals(MD5FileUtil.computeMd5ForFile(snapshot.toFile()));
        } catch (IOException e) {
            return false;
        }
    }
}
