/// What rewritten classes call instead of the JDK's clocks, threads, monitors and random numbers. See [Replaces].
@NullMarked
package dev.hypha.simulation.standins;

import org.jspecify.annotations.NullMarked;
