/// What applications add to rollouts: steps, health checks, stores of configuration, and factories of stages. Plans
/// refer to them by name. Start at [RolloutExtension].
@NullMarked
package dev.hypha.rollout.spi;

import org.jspecify.annotations.NullMarked;
