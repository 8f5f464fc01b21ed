/// The state of a job in memory and in its store. An [Archive] has the [Checkpoint]s, and a [Resumption] chooses the
/// one to continue from. Not for use by applications.
@NullMarked
package dev.hypha.stream.internal.state;

import org.jspecify.annotations.NullMarked;
