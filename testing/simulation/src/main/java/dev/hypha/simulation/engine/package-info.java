/// Runs many threads on one, in an order and a time that follow from a seed. Start at [Scheduler].
@NullMarked
package dev.hypha.simulation.engine;

import org.jspecify.annotations.NullMarked;
