package dev.hypha.ledger.internal.member;

import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.ledger.internal.state.Action;
import java.util.Optional;

/// What a program asks of the member of its own organisation.
public sealed interface Question {
    RecordCodec<Question> CODEC = new RecordCodec<>(Question.class);

    /// A command.
    ///
    /// @param after for [dev.hypha.ledger.internal.state.LogEntry#after]; empty if no member has had it before
    record Act(long id, Optional<Long> after, Action action) implements Question {}

    record Read(Query query) implements Question {}

    record Prove(String space, String key) implements Question {}

    record Status() implements Question {}
}
