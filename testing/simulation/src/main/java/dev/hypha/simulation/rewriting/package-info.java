/// Loads copies of Hypha's classes that run under the scheduler. Start at [RewritingLoader].
@NullMarked
package dev.hypha.simulation.rewriting;

import org.jspecify.annotations.NullMarked;
