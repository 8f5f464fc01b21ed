/// How calls become visible: listeners, the flight recorder, and the clock and buffers of a node's history. What
/// operators
/// can ask is public, and so is in `dev.hypha.core`, at `Inspection`.
@NullMarked
package dev.hypha.core.internal.inspection;

import org.jspecify.annotations.NullMarked;
