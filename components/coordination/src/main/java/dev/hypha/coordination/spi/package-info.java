/// What a consensus algorithm implements. An engine orders commands and applies them to a [Replica] on each member.
/// Registers, locks, duplicate detection and the placement of groups are built on top, the same for all engines.
@NullMarked
package dev.hypha.coordination.spi;

import org.jspecify.annotations.NullMarked;
