package dev.hypha.coordination.ratis;

import dev.hypha.spi.internal.AtomicFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Removes what a power cut leaves of unfinished writes, before Ratis opens a log. Ratis itself drops half an entry
/// only if the file ends there, and its files are filled with zeros in advance.
///
/// No entry is acknowledged before it is on the disk, so an unfinished one may go. Damage to an older entry must stay:
/// Ratis then refuses the log, and the replica withdraws instead of voting without what it had acknowledged.
///
/// | whole entries follow the flaw | it is cut off if |
/// |---|---|
/// | no | bytes are missing, or it is not known to have been on the disk |
/// | yes, as sectors reach the disk in any order | bytes are missing, and it lies after the [SyncedMark] |
final class LogRepair {
    private LogRepair() {}

    /// Repairs the log in the folder of a group that does not run, and returns a sentence for each change.
    static List<String> repair(Path group) throws IOException {
        List<String> changes = new ArrayList<>();
        List<Path> files = SegmentFile.listIn(group);
        for (int i = 0; i < files.size(); i++) {
            Path file = files.get(i);
            if (SegmentFile.isOpen(file)) {
                SegmentFile segment = new SegmentFile(file);
                if (i + 1 < files.size()) {
                    finishClosing(file, segment, files.get(i + 1)).ifPresent(changes::add);
                } else if (segment.hasFlaw() && isUnfinished(segment, new SyncedMark(group).read())) {
                    cut(file, segment.wholeBytes());
                    changes.add("the unfinished entry " + segment.nextIndex() + " is cut off " + file);
                }
            }
        }
        return changes;
    }

    private static boolean isUnfinished(SegmentFile segment, OptionalLong synced) {
        boolean wasOnDisk = synced.isPresent() && segment.nextIndex() <= synced.getAsLong();
        return segment.continuesAfterFlaw()
                ? segment.flawIsUnwritten() && synced.isPresent() && !wasOnDisk
                : segment.flawIsUnwritten() || !wasOnDisk;
    }

    private static void cut(Path file, int length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    /// Ratis renames a full file before it begins the next one, but does not wait until the new name is on the disk.
    private static Optional<String> finishClosing(Path file, SegmentFile segment, Path next) throws IOException {
        if (segment.hasFlaw() || segment.nextIndex() != SegmentFile.firstIndexOf(next)) {
            return Optional.empty();
        }
        Path closed = file.resolveSibling("log_" + SegmentFile.firstIndexOf(file) + "-" + (segment.nextIndex() - 1));
        AtomicFiles.publish(file, closed);
        return Optional.of(file + " is renamed to " + closed.getFileName());
    }
}
