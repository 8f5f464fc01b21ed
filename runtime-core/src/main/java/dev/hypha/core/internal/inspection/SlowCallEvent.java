package dev.hypha.core.internal.inspection;

import jdk.jfr.Description;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.Threshold;

/// The calls that every recording has.
@Name("dev.hypha.SlowCall")
@Label("Slow Call")
@Description("A call that ran on this node for some time")
@Threshold("20 ms")
final class SlowCallEvent extends CallFields {
    /// Never committed; only used to check whether a recording wants events of this kind.
    static final SlowCallEvent PROBE = new SlowCallEvent();
}
