package dev.hypha.core.internal.inspection;

import jdk.jfr.Description;
import jdk.jfr.Enabled;
import jdk.jfr.Label;
import jdk.jfr.Name;

/// An event of the flight recorder for a call on this node. It lasts from the start of the function to its end; for a
/// call that never ran, it only marks the end. A recording must ask for it, as it costs more than a small call.
@Name("dev.hypha.Call")
@Label("Call")
@Description("A call that ran on this node, or waited to")
@Enabled(false)
public final class CallEvent extends CallFields {
    /// Never committed; only used to check whether a recording wants events of this kind.
    static final CallEvent PROBE = new CallEvent();
}
