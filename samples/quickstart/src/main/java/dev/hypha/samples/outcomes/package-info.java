/// Shows every way in which a call can end, on worker processes, and compares it with the metrics of the nodes.
@NullMarked
package dev.hypha.samples.outcomes;

import org.jspecify.annotations.NullMarked;
