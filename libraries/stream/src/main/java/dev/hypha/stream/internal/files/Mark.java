package dev.hypha.stream.internal.files;

import dev.hypha.stream.spi.Source;
import java.io.IOException;
import java.util.zip.CRC32C;

/// How far a file has been read, and how it is recognized. [Marks] stores it.
///
/// @param group 20 bits of the hash of the file's [Head], which choose the worker
/// @param check a checksum of that hash and the last bytes before the offset
/// @param isInLongLine whether the offset is within a line whose rest is passed over
/// @param isListed whether the file was a partition at the checkpoint
record Mark(int group, long offset, int check, boolean isInLongLine, boolean isListed, FileId id, Details details) {
    static final int SPAN = 4096;
    private static final int GROUP_BITS = 20;
    private static final int EARLY_BYTES = 1024;

    /// What only some marks need.
    ///
    /// @param sum the [Checksum] of all bytes before the offset
    /// @param early a hash of the first KiB below the head, or 0
    /// @param packed a hash of the size of a compressed file that has been read to its end, or 0
    /// @param goneHours for how long the file has been missing, rounded up
    record Details(long sum, int early, int packed, int goneHours) {
        static final Details NONE = new Details(Checksum.UNKNOWN, 0, 0, 0);

        /// Reduces a number to 16 bits that are not all 0.
        static int hashOf(long number) {
            return 1 + Math.floorMod(number, 0xFFFF);
        }
    }

    /// The mark of an offset in a file. Its sum is left unknown if that would take long.
    static Mark at(Head<?> head, FileId id, OpenFile file, long offset) throws IOException {
        long sum = offset <= SPAN + head.end() ? Checksum.of(file, 0, offset) : Checksum.UNKNOWN;
        Lines lines = head.lines();
        byte[] before = file.before(offset);
        boolean isInLine = offset > head.start()
                && before.length >= lines.width
                && !(head.joinsRows() && before[before.length - 1] == '}')
                && lines.end(before, before.length - lines.width, before.length) == before.length;
        return new Mark(
                groupOf(head.hash()),
                offset,
                checkOf(head.hash(), before, before.length),
                isInLine,
                false,
                id,
                new Details(sum, 0, 0, 0));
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

    /// The hash for [Details#early], or 0 if the file is shorter than that needs.
    static int earlyOf(Head<?> head, OpenFile file, long size) throws IOException {
        long end = (long) head.end() + EARLY_BYTES;
        return size < end ? 0 : Details.hashOf(Checksum.of(file, head.end(), end));
    }

    /// Whether the check covers all that was read.
    boolean isShort() {
        return offset <= SPAN;
    }

    /// The mark after some more bytes.
    ///
    /// @param bytes begin up to [#SPAN] before the offset
    /// @param from the position of the offset in them
    Mark after(long hash, byte[] bytes, int from, int to, boolean isInLine) {
        return new Mark(group, offset + to - from, checkOf(hash, bytes, to), isInLine, false, id, details)
                .withSum(Checksum.extended(details.sum, bytes, from, to));
    }

    Mark listed(boolean listed) {
        return new Mark(group, offset, check, isInLongLine, listed, id, details);
    }

    Mark of(FileId file) {
        return new Mark(group, offset, check, isInLongLine, isListed, file, details);
    }

    Mark with(Details other) {
        return new Mark(group, offset, check, isInLongLine, isListed, id, other);
    }

    Mark withSum(long sum) {
        return with(new Details(sum, details.early, details.packed, details.goneHours));
    }

    Mark withEarly(int early) {
        return with(new Details(details.sum, early, details.packed, details.goneHours));
    }

    Mark withPacked(int packed) {
        return with(new Details(details.sum, details.early, packed, details.goneHours));
    }

    Mark goneFor(int hours) {
        return with(new Details(details.sum, details.early, details.packed, hours));
    }
}
