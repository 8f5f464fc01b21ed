package dev.hypha.stream.internal.files;

import java.util.List;
import java.util.function.LongConsumer;

/// Finds the times that a program would give to the events of an input, without passing the events on.
public interface EventTimes {
    /// Passes on the time of each event that reaches `timedBy`, in their order.
    void find(List<?> events, LongConsumer times);

    /// Learns of events that the input is about to pass on to the program.
    void passingOn(List<?> events);

    /// Runs the steps again for events that they have just had, and returns whether as many reach `timedBy` as then.
    /// A step that remembers, such as a filter of duplicates, would drop all events that [#find] has shown it.
    boolean areRepeatable();

    /// Whether `timedBy` is the first step, so that [#find] runs no other function of the program.
    boolean isFirstStep();

    /// The disorder that the program allows, in milliseconds.
    long disorder();
}
