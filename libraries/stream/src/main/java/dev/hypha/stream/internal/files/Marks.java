package dev.hypha.stream.internal.files;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The stored form of [Mark]s: in the order of their groups, each as its negated flags, the difference to the group
/// before, its offset and its check.
///
/// Nodes of the second release read it too, so a job can move between both during an upgrade. They ignore the flags
/// that have the [FileId], and take the [Mark.Details] for a mark whose offset no file reaches.
public final class Marks {
    /// The kind of the sources that store their positions in this form.
    public static final String SOURCE_KIND = "files";

    private static final int VERSION = 1;
    private static final int IN_LONG_LINE = 1;
    private static final int LISTED = 2;
    /// Marks an entry as the details of the one before.
    private static final int DETAILS = 4;

    private static final int INODE_SHIFT = 3;
    private static final int NAME_SHIFT = INODE_SHIFT + FileId.INODE_BITS;
    private static final long UNREACHABLE = 1L << 47;
    private static final long HAS_SUM = 1L << 46;

    private Marks() {}

    static byte[] write(Stream<Mark> marks) {
        ByteWriter out = new ByteWriter().octet(VERSION);
        long group = 0;
        for (Mark mark : marks.sorted(Comparator.comparingInt(Mark::group)).toList()) {
            long flags = (mark.isInLongLine() ? IN_LONG_LINE : 0)
                    | (mark.isListed() ? LISTED : 0)
                    | ((long) mark.id().inode() << INODE_SHIFT)
                    | (Integer.toUnsignedLong(mark.id().name()) << NAME_SHIFT);
            if (flags != 0) {
                out.number(-flags);
            }
            out.number(mark.group() - group).number(mark.offset()).fixed(mark.check());
            group = mark.group();
            Mark.Details details = mark.details();
            if (!mark.isShort() || details.packed() != 0 || details.goneHours() != 0) {
                long parts = details.early() | ((long) details.packed() << 16) | ((long) details.goneHours() << 32);
                out.number(-DETAILS)
                        .number(0)
                        .number(UNREACHABLE | (details.sum() == Checksum.UNKNOWN ? 0 : HAS_SUM) | parts)
                        .fixed((int) details.sum());
            }
        }
        return out.take();
    }

    /// Whether some positions have marks, and none of these has the [FileId] that later releases store.
    public static boolean areOfSecondRelease(List<byte[]> positions) {
        List<FileId> ids;
        try {
            ids = positions.stream()
                    .flatMap(each -> read(each).stream())
                    .map(Mark::id)
                    .toList();
        } catch (RuntimeException e) {
            return false; // a source of the application has the same kind, and a form of its own
        }
        return !ids.isEmpty() && ids.stream().allMatch(FileId.UNKNOWN::equals);
    }

    static List<Mark> read(byte[] position) {
        ByteReader in = new ByteReader(position);
        int version = in.octet();
        if (version != VERSION) {
            throw new StreamException(
                    StreamException.Kind.STATE,
                    "the positions of files have the format " + version + "; resume with the release that wrote them");
        }
        List<Mark> marks = new ArrayList<>();
        int group = 0;
        while (in.hasMore()) {
            long first = in.number();
            long flags = Math.max(0, -first);
            group += Math.toIntExact(first < 0 ? in.number() : first);
            long offset = in.number();
            int check = in.fixed();
            if (flags == DETAILS && !marks.isEmpty()) {
                long sum = (offset & HAS_SUM) == 0 ? Checksum.UNKNOWN : Integer.toUnsignedLong(check);
                marks.add(marks.removeLast()
                        .with(new Mark.Details(
                                sum, (char) offset, (char) (offset >> 16), (int) (offset >> 32) & 0xFF)));
            } else if (offset < UNREACHABLE) { // the second release stores details again, as marks
                FileId id = new FileId((int) (flags >> NAME_SHIFT), (char) (flags >> INODE_SHIFT));
                marks.add(new Mark(
                        group,
                        offset,
                        check,
                        (flags & IN_LONG_LINE) != 0,
                        (flags & LISTED) != 0,
                        id,
                        Mark.Details.NONE));
            }
        }
        return marks;
    }
}
