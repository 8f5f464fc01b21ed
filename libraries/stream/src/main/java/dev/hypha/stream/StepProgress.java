package dev.hypha.stream;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The work of one step, over all workers. The counters are part of checkpoints, so events that are read again after a
/// loss count once.
///
/// @param index the position of the step
/// @param kind what it does, such as `"input"`, `"filter"`, `"count"`, `"late"` or `"output"`
/// @param name the name of its input, output or state; empty if it has none
/// @param inputs the positions of the steps that it reads
/// @param in the number of events that it has received
/// @param out the number that it has passed on, or that its sink has
/// @param aside the number that were late, broken at an input, or refused by a sink
/// @param rate the number that it has recently received in a second
/// @param load its recent share of the time of the worker on which it is busiest, from 0 to 1
/// @param nextDue the event time at which its next window closes or timer fires
/// @param heldBy why that has not happened yet
public record StepProgress(
        int index,
        String kind,
        String name,
        List<Integer> inputs,
        long in,
        long out,
        long aside,
        double rate,
        double load,
        Optional<Instant> nextDue,
        Optional<String> heldBy) {}
