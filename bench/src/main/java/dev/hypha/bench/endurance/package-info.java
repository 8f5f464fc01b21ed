/// Runs calls, streams, locks and durable calls under faults for a long time, and looks for what keeps growing.
@NullMarked
package dev.hypha.bench.endurance;

import org.jspecify.annotations.NullMarked;
