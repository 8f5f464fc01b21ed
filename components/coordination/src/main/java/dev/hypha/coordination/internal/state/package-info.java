/// The replicated state of a group, as pure state machines without clock, thread or socket.
///
/// [Entry] and the images of [StateMachine] are stored. The names of the alternatives in them, and the order of all
/// components, are part of the format ([RecordCodec]).
@NullMarked
package dev.hypha.coordination.internal.state;

import org.jspecify.annotations.NullMarked;
