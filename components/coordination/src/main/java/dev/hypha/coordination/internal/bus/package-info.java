/// The event bus. Nodes announce their subscribers to each other ([SubscriberTable]). A publisher keeps each event in
/// [OutgoingEvents] until the subscriber's [Inbox] has confirmed it.
@NullMarked
package dev.hypha.coordination.internal.bus;

import org.jspecify.annotations.NullMarked;
