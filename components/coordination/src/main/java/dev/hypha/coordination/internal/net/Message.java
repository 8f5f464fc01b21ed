package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.state.RecordCodec;

/// What one node's coordination sends to another's.
public sealed interface Message {
    RecordCodec<Message> CODEC = new RecordCodec<>(Message.class);

    record Ask(long id, Request request) implements Message {}

    record Answer(long id, Reply reply) implements Message {}

    /// A part of the bytes of a long [Answer].
    @SuppressWarnings("ArrayRecordComponent") // it is only sent
    record Page(long id, int offset, int total, byte[] bytes) implements Message {}

    /// Confirms a page, which makes room for the next one.
    record PageWanted(long id) implements Message {}

    /// The events of one publishing node for one subscriber. Between two clients, a worker forwards them.
    ///
    /// @param id a random number, which changes when the publisher starts over
    record Flow(long id, NodeId publisher, long subscription) {}

    /// An event.
    ///
    /// @param sequence its number in the flow
    /// @param first the lowest number that the publisher still has
    record Event(Flow flow, long sequence, long first, String json) implements Message {}

    /// The last events of a flow that the subscriber has queued, and that it has processed.
    record Receipt(Flow flow, long received, long processed) implements Message {}
}
