/// `hypha plan`, which runs rollouts.
@NullMarked
package dev.hypha.cli.internal.plan;

import org.jspecify.annotations.NullMarked;
