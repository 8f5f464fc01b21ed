/// The steps, health checks and stores of configuration that come with rollouts. They only use the SPI.
@NullMarked
package dev.hypha.rollout.internal;

import org.jspecify.annotations.NullMarked;
