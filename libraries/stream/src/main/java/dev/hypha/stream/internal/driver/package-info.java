/// The [Driver] of a job orders the rounds of a [WorkerGroup]. It advances the [EventClock], commits checkpoints, and
/// replaces the workers after a loss. Its caller supplies time and threads, so the same code runs in a simulation. Not
/// for use by applications.
@NullMarked
package dev.hypha.stream.internal.driver;

import org.jspecify.annotations.NullMarked;
