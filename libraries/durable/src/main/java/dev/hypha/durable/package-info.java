/// Calls that are stored before they run, and so outlive their caller and a restart of every node.
///
/// Start at [dev.hypha.durable.Durable]. The guide is `docs/durable.md`.
@NullMarked
package dev.hypha.durable;

import org.jspecify.annotations.NullMarked;
