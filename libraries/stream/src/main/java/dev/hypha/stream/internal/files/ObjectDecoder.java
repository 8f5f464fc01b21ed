package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.internal.files.ObjectMark.Stage;
import dev.hypha.text.TextException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;

/// Downloads and decodes one object from its mark on. It blocks, so it runs on a thread of its own.
final class ObjectDecoder<T> {
    /// Some rows, and the mark behind them.
    record Rows<T>(List<T> events, List<Broken> broken, ObjectMark mark) {}

    /// What the decoders of a worker share.
    record Shared(ObjectStore store, FileSettings settings, Warnings warnings) {}

    private final Shared shared;
    private final FileFormat<T> format;
    private final BlockingQueue<Rows<T>> out;
    private StoredObject object;
    private ObjectMark mark;
    private volatile boolean isStopped;

    ObjectDecoder(
            Shared shared, FileFormat<T> format, StoredObject object, ObjectMark mark, BlockingQueue<Rows<T>> out) {
        this.shared = shared;
        this.format = format;
        this.object = object;
        this.mark = mark;
        this.out = out;
    }

    /// Makes [#read] return after at most one more batch of rows.
    void stop() {
        isStopped = true;
    }

    /// Reads to the end.
    ///
    /// @param startsSmall whether the first batches have few rows, because it may be stopped after them
    /// @return false if the object has gone
    boolean read(boolean startsSmall) throws IOException, InterruptedException {
        while (true) {
            try (ObjectText text = new ObjectText(shared.store, object);
                    ObjectText forLineNumbers = new ObjectText(shared.store, object)) {
                read(text, forLineNumbers, startsSmall);
                return true;
            } catch (TextException e) {
                refuse(e.problem() + ". Nothing after byte " + mark.offset() + " of its text is read", new byte[0]);
                return true;
            } catch (ObjectStoreException e) {
                if (e.kind() == ObjectStoreException.Kind.ARCHIVED) {
                    refuse(e.getMessage(), new byte[0]);
                    return true;
                } else if (e.kind() != ObjectStoreException.Kind.CHANGED) {
                    throw e;
                }
                Optional<StoredObject> now = shared.store.stat(object.path());
                if (now.isEmpty()) {
                    shared.warnings.warn(
                            name() + " was removed; any lines after byte " + mark.offset() + " were not read");
                    return false;
                } else if (now.get().equals(object)) {
                    throw e;
                }
                object = now.get();
            }
        }
    }

    private void read(ObjectText text, ObjectText forLineNumbers, boolean startsSmall)
            throws IOException, InterruptedException {
        Optional<Head<T>> top = Head.of(text, shared.settings.once(), format);
        if (top.isEmpty() || (mark.isRead() && mark.isOf(object))) {
            out.put(new Rows<>(List.of(), List.of(), finished()));
            return;
        }
        Head<T> head = top.get();
        if (head.refusal().isPresent()) {
            refuse(head.refusal().get(), text.read(0, Lines.SAMPLE));
            return;
        }
        mark = mark.isOf(object) && mark.offset() > 0 ? mark : start(text, head);
        LineCounter counter = new LineCounter();
        RowsAbove<T> above = new RowsAbove<>(head, mark.offset());
        for (int length = startsSmall ? 256 : 1 << 16; !mark.isRead() && !isStopped; ) {
            long until = mark.offset() + length;
            Chunk<T> chunk = new Chunk<>(text, head, mark.offset(), until, until);
            int from = (int) (mark.offset() - chunk.base);
            boolean isLast = chunk.base + chunk.bytes.length < until;
            List<T> events = new ArrayList<>();
            List<Broken> broken = new ArrayList<>();
            ChunkRows<T> rows = new ChunkRows<>(
                    chunk,
                    from,
                    mark.stage() == Stage.IN_LINE,
                    new ChunkRows.Target<>(
                            events::addAll,
                            broken::add,
                            offset -> "line " + counter.lineAt(offset, forLineNumbers, head.lines()) + " of " + name(),
                            shared.warnings,
                            (bytes, begin, end) -> above.recall(forLineNumbers, bytes, begin, end)));
            rows.read(isLast ? ChunkRows.Rest.NONE : ChunkRows.Rest.MORE);
            length = startsSmall && length < 1 << 14
                    ? 2 * length
                    : rows.nextLength(Math.min(2 * length, 2 * Lines.LENGTH_MAX));
            mark = mark.at(
                    chunk.base + rows.at,
                    Checksum.extended(mark.sum(), chunk.bytes, from, rows.at),
                    isLast && rows.rows < Columns.ROWS
                            ? Stage.RECENT
                            : rows.isInLongLine ? Stage.IN_LINE : Stage.READING);
            out.put(new Rows<>(events, broken, mark));
        }
    }

    /// A new version continues the old one only if it begins with all that was read of that.
    private ObjectMark start(ObjectText text, Head<T> head) throws IOException {
        long offset = mark.offset();
        if (offset > 0 && Checksum.of(text, 0, offset) == mark.sum() && text.read(offset - 1, offset).length == 1) {
            return ObjectMark.atStart(object)
                    .at(
                            offset,
                            mark.sum(),
                            Mark.at(head, FileId.UNKNOWN, text, offset).isInLongLine() ? Stage.IN_LINE : Stage.READING);
        }
        if (offset > 0 && !shared.settings.isTable()) {
            shared.warnings.warn(name() + " was replaced by other content after " + offset
                    + " bytes had been read; all its lines are read as new ones");
        }
        return ObjectMark.atStart(object).at(head.start(), Checksum.of(text, 0, head.start()), Stage.READING);
    }

    /// It keeps the offset, so that a mended version continues there.
    private ObjectMark finished() {
        return ObjectMark.atStart(object).at(mark.offset(), mark.sum(), Stage.DONE);
    }

    private void refuse(String reason, byte[] sample) throws InterruptedException {
        out.put(new Rows<>(List.of(), List.of(Broken.of(name(), reason, sample)), finished()));
    }

    String name() {
        return object.path().toString().replaceAll("\\p{Cc}", "?");
    }
}
