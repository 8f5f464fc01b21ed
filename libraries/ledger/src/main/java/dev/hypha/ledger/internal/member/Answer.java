package dev.hypha.ledger.internal.member;

import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.LedgerStatus;
import dev.hypha.ledger.Receipt;

/// A member's answer to a [Question].
public sealed interface Answer {
    RecordCodec<Answer> CODEC = new RecordCodec<>(Answer.class);

    /// The result of a command or a query.
    ///
    /// @param outcomes how many commands the member has had
    record Decided(Result result, long outcomes) implements Answer {}

    record Proven(Receipt receipt) implements Answer {}

    record Report(LedgerStatus status) implements Answer {}

    /// The member cannot answer now, and may have sent the command. The question should be repeated.
    record Away(String why) implements Answer {}
}
