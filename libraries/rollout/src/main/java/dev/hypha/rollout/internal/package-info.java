/// The machinery of rollouts. It is not an API.
///
/// `TaskMachine` decides every change of a task, and `Schedule` decides which task starts next; both are pure.
/// `PlanStore` turns a change into one consensus write, and `DriverSession` and `TaskRunner` do the work.
///
/// `ExtensionRegistry` lists the steps, health checks and stores of configuration that come with rollouts. They only
/// use the SPI.
@NullMarked
package dev.hypha.rollout.internal;

import org.jspecify.annotations.NullMarked;
