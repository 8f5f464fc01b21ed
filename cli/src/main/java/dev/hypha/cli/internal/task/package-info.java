/// `hypha task`, `fn` and `top`, which show what the nodes of a cluster do.
@NullMarked
package dev.hypha.cli.internal.task;

import org.jspecify.annotations.NullMarked;
