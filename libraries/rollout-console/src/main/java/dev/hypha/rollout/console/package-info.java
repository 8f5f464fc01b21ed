/// The routes and the screen of rollouts. A console finds them on its class path.
@NullMarked
package dev.hypha.rollout.console;

import org.jspecify.annotations.NullMarked;
