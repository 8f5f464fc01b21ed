package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.state.RecordCodec;

/// A command in the log.
///
/// @param id a random number by which repetitions are known; each author has its own
/// @param after a number of outcomes that its author had before it was first sent
public record LogEntry(long id, long after, Action action) {
    public static final RecordCodec<LogEntry> CODEC = new RecordCodec<>(LogEntry.class);
}
