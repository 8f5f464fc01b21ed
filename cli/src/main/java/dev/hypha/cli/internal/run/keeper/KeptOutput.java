package dev.hypha.cli.internal.run.keeper;

import dev.hypha.core.internal.bridge.OutputBuffer;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// A keeper's notes, from their making until the command has confirmed them. Thread safe.
final class KeptOutput {
    static final int SIZE_MAX = 16 << 20;

    /// About the bytes that a note takes beside its text, so that empty lines are bounded too.
    private static final int NOTE_SIZE = 128;

    /// The command holds this much for each worker while its terminal is blocked.
    private static final int UNCONFIRMED_MAX = 2 << 20;

    /// @param start the size of all earlier notes
    private record Kept(Note note, long start) {}

    private final NavigableMap<Long, Kept> notes = new TreeMap<>();
    private long last;
    private long end;

    synchronized void add(Note.Kind kind, String text) {
        last++;
        notes.put(last, new Kept(new Note(kind, last, text), end));
        end += NOTE_SIZE + text.length();
        notifyAll();
    }

    /// Without room the lines stay in their buffer, which drops and counts further ones.
    synchronized void takeIfRoom(OutputBuffer buffer) {
        if (end - confirmedSize() < SIZE_MAX) {
            take(buffer);
        }
    }

    synchronized void take(OutputBuffer buffer) {
        OutputBuffer.Printed printed = buffer.take();
        for (String line : printed.lines()) {
            add(Note.Kind.OUTPUT, line);
        }
        if (printed.dropped() > 0) {
            add(Note.Kind.DROPPED, Long.toString(printed.dropped()));
        }
    }

    synchronized void confirm(long number) {
        if (!notes.isEmpty() && notes.firstKey() <= number) {
            notes.headMap(number, true).clear();
            notifyAll();
        }
    }

    private long confirmedSize() {
        return notes.isEmpty() ? end : notes.firstEntry().getValue().start();
    }

    /// Whether the command has confirmed any note. The first is the keeper's address.
    synchronized boolean wasConfirmed() {
        return notes.size() < last;
    }

    /// The first kept note after a number, or a sign of life if none comes in time.
    @SuppressWarnings("WaitNotInLoop") // an early sign of life does no harm
    synchronized Note after(long number, Duration patience) throws InterruptedException {
        if (next(number).isEmpty()) {
            TimeUnit.NANOSECONDS.timedWait(this, patience.toNanos());
        }
        return next(number).orElseGet(() -> new Note(Note.Kind.ALIVE, number, ""));
    }

    private Optional<Note> next(long number) {
        var next = notes.higherEntry(number);
        return next == null || next.getValue().start() - confirmedSize() >= UNCONFIRMED_MAX
                ? Optional.empty()
                : Optional.of(next.getValue().note());
    }
}
