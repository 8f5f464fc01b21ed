package dev.hypha.stream.internal.files;

import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Reads one file from its [Mark] on. Between reads it has no buffer of its own, unless the file is compressed or
/// [ReadAhead] has parts of it. Each read includes the bytes that the mark covers, so it never continues in other
/// content.
final class Cursor<T> implements Source.Partition<T>, Closeable {

    final Head<T> head;
    /// Whether the file may grow.
    private final boolean follows;

    private final boolean endsInput;
    private final LineCounter counter = new LineCounter();
    private final ReadAhead<T> ahead;
    private final RowsAbove<T> above;
    private final boolean isPacked;

    /// How many bytes probably have the rows of one read.
    private int chunkLength = 1 << 17;

    private FileStat seen;
    /// The leading zeros of the file.
    private long skipped;

    private Optional<String> problem;
    /// Keeps the place in a compressed file, and reaches another one after it has left the folder.
    private @Nullable OpenFile kept;
    /// Since when the file has been outside of the folder and silent.
    private OptionalLong outsideSince = OptionalLong.empty();

    private final Warnings warnings;
    private Mark mark;
    private @Nullable String id;
    private long nextTurn = Long.MIN_VALUE;

    /// The size that the file is known to have.
    private long expected;

    /// How far the file may be read.
    private long limit;

    /// Up to here the file has no unread whole line.
    private long searched;

    /// Whether the last read did not find the file, or found other content.
    private boolean isInDoubt;

    Cursor(
            FileStat seen,
            OpenFile file,
            Head<T> head,
            Start.At start,
            boolean follows,
            ReadAhead<T> ahead,
            Warnings warnings)
            throws IOException {
        this.ahead = ahead;
        this.warnings = warnings;
        this.seen = seen;
        this.head = head;
        this.mark = start.mark().of(seen.id());
        this.problem = start.problem();
        this.above = new RowsAbove<>(head, mark.offset());
        this.isPacked = file instanceof GzipFile;
        this.follows = follows && !isPacked;
        if (file instanceof PlainFile plain) {
            skipped = plain.start();
            expected = seen.size() - skipped;
        } else {
            expected = mark.details().packed() != 0 || problem.isPresent() ? mark.offset() : file.size();
        }
        limit = mark.offset();
        searched = limit;
        this.endsInput = !follows;
        notePacked();
    }

    boolean isPacked() {
        return isPacked;
    }

    /// Returns true at most once in a period.
    boolean takesTurn(long now, long period) {
        boolean isDue = now >= nextTurn;
        nextTurn = isDue ? now + period : nextTurn;
        return isDue;
    }

    /// Whether the file ends with a line that waits for its line end.
    boolean hasOpenLine() {
        return searched > mark.offset();
    }

    /// The size of the text when the folder was listed.
    long listedSize() {
        return isPacked ? expected : seen.size() - skipped;
    }

    /// The size of the text now, if the file is found.
    OptionalLong currentSize() throws IOException {
        if (!follows) {
            return OptionalLong.of(listedSize());
        } else if (outsideSince.isPresent()) {
            return OptionalLong.of(expected);
        }
        return seen.again().map(file -> OptionalLong.of(file.size() - skipped)).orElse(OptionalLong.empty());
    }

    /// Keeps a followed file open, so that its last lines can be read if it is moved away or deleted.
    void keepOpen() throws IOException {
        if (kept == null && follows && !isInDoubt) {
            try {
                kept = seen.open();
            } catch (NoSuchFileException e) {
                isInDoubt = true;
            }
        }
    }

    /// Notes that the file is not in the folder, and returns whether it is still read.
    boolean followsOutside(long now) {
        try {
            if (kept == null || isPacked || problem.isPresent() || !continuesIn(kept)) {
                return false;
            }
            if (outsideSince.isEmpty() || kept.size() > expected) {
                outsideSince = OptionalLong.of(now);
                isInDoubt = false;
                expected = kept.size();
                limit = Math.min(limit, expected);
            }
            return hasBacklog() || !hasSettledOutside(now);
        } catch (IOException e) {
            return false; // a network share keeps no deleted file for other machines
        }
    }

    boolean hasSettledOutside(long now) {
        return now - outsideSince.orElse(now) >= Growth.SETTLE_MILLIS;
    }

    @Override
    public void close() throws IOException {
        ahead.forget(this);
        OpenFile open = kept;
        kept = null;
        if (open != null) {
            open.close();
        }
    }

    Mark mark() {
        return mark;
    }

    FileStat seen() {
        return seen;
    }

    boolean isInDoubt() {
        return isInDoubt;
    }

    boolean hasBacklog() {
        return isInDoubt || problem.isPresent() || searched < Math.max(limit, expected);
    }

    /// Whether a file has the bytes that were read last.
    boolean continuesIn(OpenFile file) throws IOException {
        return file.size() >= mark.offset()
                && head.isOf(file)
                && Mark.checkOf(head.hash(), file, mark.offset()) == mark.check();
    }

    /// Notes that the file is still the same, after a change of its name or size.
    void confirm(FileStat now, PlainFile file, Mark verified) {
        seen = now;
        skipped = file.start();
        mark = verified.of(now.id());
        expected = listedSize();
        isInDoubt = false;
        searched = mark.offset();
        allow(Math.min(limit, expected));
    }

    /// Whether a compressed file is still the same. Only a change of its size is noticed without unpacking it.
    boolean confirmPacked(FileStat now) {
        if (isInDoubt || now.size() != seen.size() || !now.created().equals(seen.created())) {
            return false;
        }
        seen = now;
        return true;
    }

    /// Notes that the file has grown, before that part may be read.
    void expect(long size) {
        expected = Math.max(expected, size);
    }

    void allow(long size) {
        limit = Math.max(size, mark.offset());
    }

    /// Leaves out the device, which differs between nodes. With a new id a file only loses its event time.
    @Override
    public String id() {
        if (id == null) {
            id = Long.toHexString(head.hash()
                    + seen.key()
                            .toString()
                            .replaceFirst("dev=\\w+", "")
                            .chars()
                            .asLongStream()
                            .reduce(0, (hash, sign) -> 1_000_003 * hash + sign));
        }
        return id;
    }

    @Override
    public String name() {
        if (isInDoubt || (searched >= limit && hasBacklog())) {
            return seen.name() + " (its folder is being checked for a rotation)";
        }
        return seen.name() + (hasOpenLine() ? " (its last line is not complete)" : "");
    }

    @Override
    public Supply read(Emitter<T> out) throws IOException {
        long before = mark.offset();
        if ((searched < limit || problem.isPresent()) && !isInDoubt) {
            ReadAhead.beginReading();
            try {
                if (isPacked && kept == null) {
                    kept = seen.open();
                }
                if (kept != null && (isPacked || outsideSince.isPresent())) {
                    read(kept, out);
                } else {
                    try (OpenFile file = seen.open()) {
                        read(file, out);
                    }
                }
            } catch (NoSuchFileException e) {
                isInDoubt = true;
            } finally {
                ReadAhead.endReading();
            }
            notePacked();
        }
        if (searched < limit && !isInDoubt) {
            return Supply.MORE;
        }
        ahead.buffers.clear();
        if (hasBacklog() && (mark.offset() == before || endsInput)) {
            return Supply.UNAVAILABLE;
        }
        return endsInput ? Supply.ENDED : Supply.CAUGHT_UP;
    }

    private void read(OpenFile file, Emitter<T> out) throws IOException {
        Optional<String> refusal = problem.or(head::refusal);
        if (refusal.isPresent()) {
            out.broken(Broken.of(seen.name(), refusal.get(), file.read(0, Lines.SAMPLE)));
            problem = Optional.empty();
            limit = Math.max(limit, isPacked ? 0 : expected);
            mark = isPacked ? mark : Mark.at(head, mark.id(), file, limit);
            searched = limit;
        }
        long before = mark.offset();
        if (isPacked) { // going back to number a broken line would mean unpacking again
            var _ = counter.lineAt(Math.max(0, before - Mark.SPAN), file, head.lines());
        }
        Optional<Chunk<T>> decoded = isPacked || outsideSince.isPresent() ? Optional.empty() : ahead.next(this, limit);
        if (decoded.isPresent()) {
            readChunk(file, decoded.get(), out);
        }
        for (int length = chunkLength; mark.offset() == before && searched < limit && !isInDoubt; length *= 2) {
            long until = Math.min(limit, before + length);
            if (isPacked) {
                readChunk(file, new Chunk<>(file, head, before, until, until), out);
            } else {
                byte[] buffer = ahead.buffers.take(Chunk.lengthOf(before, until));
                readChunk(file, new Chunk<>(file, head, before, until, buffer), out);
                ahead.buffers.giveBack(buffer);
            }
        }
        if (mark.details().early() == 0 && !mark.isShort() && !isPacked) {
            mark = mark.withEarly(Mark.earlyOf(head, file, mark.offset()));
        }
    }

    /// Notes the end of a compressed file, so that a recovery need not unpack it.
    private void notePacked() throws IOException {
        if (isPacked && !hasBacklog()) {
            mark = mark.withPacked(Mark.Details.hashOf(seen.size()));
            close();
        }
    }

    private void readChunk(OpenFile file, Chunk<T> chunk, Emitter<T> out) throws IOException {
        long base = chunk.base;
        long until = chunk.until;
        byte[] bytes = chunk.bytes;
        int to = bytes.length;
        int at = (int) (mark.offset() - base);
        // The second look finds a truncation during the first, which can leave zeros or new lines in the bytes.
        if (base + to < until
                || Mark.checkOf(head.hash(), bytes, at) != mark.check()
                || (!isPacked
                        && (Mark.checkOf(head.hash(), bytes, to) != Mark.checkOf(head.hash(), file, until)
                                || !continuesIn(file)))) {
            isInDoubt = true;
            ahead.forget(this);
            return;
        }
        ChunkRows<T> read = new ChunkRows<>(
                chunk,
                at,
                mark.isInLongLine(),
                new ChunkRows.Target<>(
                        events -> events.forEach(out::emit),
                        out::broken,
                        offset -> origin(file, offset),
                        warnings,
                        (text, from, end) -> above.recall(file, text, from, end)));
        read.read(until != limit ? ChunkRows.Rest.MORE : follows ? ChunkRows.Rest.OPEN : ChunkRows.Rest.NONE);
        chunkLength = read.nextLength(chunkLength);
        mark = mark.after(head.hash(), bytes, at, read.at, read.isInLongLine);
        searched = until == limit && read.rows < Columns.ROWS ? limit : mark.offset();
    }

    private String origin(OpenFile file, long offset) throws IOException {
        return "line " + counter.lineAt(offset, file, head.lines()) + " of " + seen.name();
    }
}
