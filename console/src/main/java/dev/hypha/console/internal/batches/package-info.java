/// The routes and the screen for the batches of the program that `hypha run --console` runs.
@NullMarked
package dev.hypha.console.internal.batches;

import org.jspecify.annotations.NullMarked;
