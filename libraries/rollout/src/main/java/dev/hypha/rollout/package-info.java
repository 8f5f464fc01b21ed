/// Changes the services of many tenants in stages, and can take every change back.
///
/// A [Plan] has a task for each tenant. A task runs the plan's stages; a stage runs its steps, checks health, and
/// stores a checkpoint. [Rollouts] submits and controls plans from any node or client. Of the nodes that have a
/// [RolloutDriver], one is elected to run them.
///
/// Three rules hold for your own steps:
///
/// - A step may run again after its driver has died, with the same key. Make it safe to repeat.
/// - A paused driver may continue a step after another one has taken over. Pass its token along with each write.
/// - Only what a step has put into its snapshot can be restored. Store it before the first write.
@NullMarked
package dev.hypha.rollout;

import org.jspecify.annotations.NullMarked;
