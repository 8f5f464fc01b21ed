package dev.hypha.stream.internal.files;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.spi.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// How far a file has been read, and how it is recognized. It is stored in 6 to 9 bytes for files up to 128 MiB.
///
/// @param group 20 bits of the hash of the file's [Head], which choose the worker
/// @param check a checksum of that hash and the bytes before the offset
/// @param isInLongLine whether the offset is within a line that was reported as too long
/// @param isListed whether the file was a partition at the checkpoint
record Mark(int group, long offset, int check, boolean isInLongLine, boolean isListed) {
    static final int SPAN = 4096;
    private static final int GROUP_BITS = 20;
    private static final int VERSION = 1;

    /// The mark of an offset between two lines.
    static Mark at(int group, long offset, int check) {
        return new Mark(group, offset, check, false, false);
    }

    static int groupOf(long hash) {
        return (int) (hash >>> (Long.SIZE - GROUP_BITS));
    }

    /// Each worker has a range of groups, which keeps the stored differences between them small.
    static boolean isOwned(int group, Source.Context<?> context) {
        return context.owns(((long) group * context.workers()) >> GROUP_BITS);
    }

    static int checkOf(long hash, byte[] bytes, int end) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, Math.max(0, end - SPAN), Math.min(end, SPAN));
        return (int) (sum.getValue() ^ hash);
    }

    static int checkOf(long hash, OpenFile file, long offset) throws IOException {
        byte[] bytes = file.before(offset);
        return checkOf(hash, bytes, bytes.length);
    }

    Mark listed(boolean listed) {
        return new Mark(group, offset, check, isInLongLine, listed);
    }

    /// Writes marks in the order of their groups. The few that have flags follow a negative number.
    static byte[] write(Stream<Mark> marks) {
        ByteWriter out = new ByteWriter().octet(VERSION);
        long group = 0;
        for (Mark mark : marks.sorted(Comparator.comparingInt(Mark::group)).toList()) {
            int flags = (mark.isInLongLine ? 1 : 0) | (mark.isListed ? 2 : 0);
            if (flags != 0) {
                out.number(-flags);
            }
            out.number(mark.group - group).number(mark.offset).fixed(mark.check);
            group = mark.group;
        }
        return out.take();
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
            marks.add(new Mark(group, in.number(), in.fixed(), (flags & 1) != 0, (flags & 2) != 0));
        }
        return marks;
    }
}
