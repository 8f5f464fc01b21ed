package dev.hypha.core.internal.inspection;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;
import org.jspecify.annotations.Nullable;

/// What the flight recorder keeps of a call. It has no arguments or results.
@Category("Hypha")
@StackTrace(false)
abstract class CallFields extends Event {
    @Label("Function")
    @Nullable
    String function;

    @Label("Task")
    @Nullable
    String task;

    @Label("Name")
    @Description("What its caller calls it; empty if it has no name")
    @Nullable
    String name;

    @Label("Node")
    @Nullable
    String node;

    @Label("Caller")
    @Nullable
    String caller;

    @Label("Attempt")
    int attempt;

    @Label("Outcome")
    @Description("success, the kind of the failure, or abandoned")
    @Nullable
    String outcome;

    @Label("Queue Time")
    @Timespan(Timespan.MILLISECONDS)
    long queueTime;
}
