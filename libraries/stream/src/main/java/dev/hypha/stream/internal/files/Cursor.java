package dev.hypha.stream.internal.files;

import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads one file from its [Mark] on. Between reads it has no open file and no buffer. Each read includes the bytes
/// that the mark covers, so it never continues in other content.
final class Cursor<T> implements Source.Partition<T> {
    private static final int CHUNK = 1 << 17;

    final Head<T> head;
    private final boolean follows;
    private final LineCounter counter = new LineCounter();
    private FileStat seen;
    private Mark mark;
    private @Nullable String id;

    /// The size that the file is known to have.
    private long expected;

    /// How far the file may be read.
    private long limit;

    /// Up to here the file has no unread whole line.
    private long searched;

    /// Whether the last read did not find the file, or found other content.
    private boolean isInDoubt;

    Cursor(FileStat seen, Head<T> head, Mark mark, boolean follows) {
        this.seen = seen;
        this.head = head;
        this.mark = mark;
        this.follows = follows;
        expected = seen.size();
        limit = mark.offset();
        searched = limit;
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
        return isInDoubt || searched < Math.max(limit, expected);
    }

    /// Whether a file has the bytes that were read last.
    boolean continuesIn(OpenFile file) throws IOException {
        return file.size() >= mark.offset()
                && head.isOf(file)
                && Mark.checkOf(head.hash(), file, mark.offset()) == mark.check();
    }

    /// Notes that the file is still the same, after a change of its name or size.
    void confirm(FileStat now) {
        seen = now;
        expected = now.size();
        isInDoubt = false;
        searched = mark.offset();
        allow(Math.min(limit, now.size()));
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
        return seen.name() + (searched > mark.offset() ? " (its last line is not complete)" : "");
    }

    @Override
    public Supply read(Emitter<T> out) throws IOException {
        long before = mark.offset();
        if (searched < limit && !isInDoubt) {
            try (OpenFile file = seen.open()) {
                if (head.refusal().isPresent()) {
                    out.broken(Broken.of(seen.name(), head.refusal().get(), file.read(0, Lines.SAMPLE)));
                    mark = Mark.at(mark.group(), limit, Mark.checkOf(head.hash(), file, limit));
                    searched = limit;
                }
                for (int length = CHUNK; mark.offset() == before && searched < limit && !isInDoubt; length *= 2) {
                    readChunk(file, Math.min(limit, before + length), out);
                }
            } catch (NoSuchFileException e) {
                isInDoubt = true;
            }
        }
        if (searched < limit && !isInDoubt) {
            return Supply.MORE;
        } else if (hasBacklog() && (mark.offset() == before || !follows)) {
            return Supply.UNAVAILABLE;
        }
        return follows ? Supply.CAUGHT_UP : Supply.ENDED;
    }

    private void readChunk(OpenFile file, long until, Emitter<T> out) throws IOException {
        long base = Math.max(0, mark.offset() - Mark.SPAN);
        byte[] bytes = file.read(base, until);
        int to = bytes.length;
        int at = (int) (mark.offset() - base);
        // The second look finds a truncation during the first, which can leave zeros or new lines in the bytes.
        if (base + to < until
                || Mark.checkOf(head.hash(), bytes, at) != mark.check()
                || Mark.checkOf(head.hash(), bytes, to) != Mark.checkOf(head.hash(), file, until)
                || !continuesIn(file)) {
            isInDoubt = true;
            return;
        }
        Lines lines = head.lines();
        boolean isFinal = until == limit && !follows;
        boolean isInLongLine = mark.isInLongLine();
        if (isInLongLine) {
            int end = lines.end(bytes, at, to);
            isInLongLine = end == to;
            at = isInLongLine ? to - (to - at) % lines.width : end + lines.width;
        }
        int rows = 0;
        for (at = lines.begin(bytes, at, to); at < to && rows < Columns.ROWS && !isInLongLine; rows++) {
            boolean isFull = to - at >= Lines.LENGTH_MAX;
            int end = head.rowEnd(bytes, at, to, isFinal || isFull);
            if (end == to && isFull) {
                out.broken(broken(file, base + at, Lines.TOO_LONG, Arrays.copyOfRange(bytes, at, at + Lines.SAMPLE)));
                isInLongLine = true;
            } else if (end < to
                    || isFinal
                    || (until == limit && head.decoder().isWhole(lines.lenient(bytes, at, to)))) {
                Optional<T> event = Optional.empty();
                try {
                    event = lines.decode(bytes, at, end, head.decoder());
                } catch (IllegalArgumentException e) {
                    out.broken(broken(
                            file, base + at, String.valueOf(e.getMessage()), Arrays.copyOfRange(bytes, at, end)));
                } catch (LineDecoder.RestUnreadable e) {
                    throw new StreamException(
                            StreamException.Kind.INPUT,
                            origin(file, base + at) + " cannot be read: " + e.getMessage() + ", and resume the job");
                }
                event.ifPresent(out::emit);
            } else {
                break;
            }
            at = lines.begin(bytes, Math.min(to, end + lines.width), to);
        }
        mark = new Mark(mark.group(), base + at, Mark.checkOf(head.hash(), bytes, at), isInLongLine, false);
        searched = until == limit && rows < Columns.ROWS ? limit : mark.offset();
    }

    private Broken broken(OpenFile file, long offset, String reason, byte[] bytes) throws IOException {
        return Broken.of(origin(file, offset), reason, bytes);
    }

    private String origin(OpenFile file, long offset) throws IOException {
        return "line " + counter.lineAt(offset, file, head.lines()) + " of " + seen.name();
    }
}
