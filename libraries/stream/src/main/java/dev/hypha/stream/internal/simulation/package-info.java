/// A whole job on one thread, with every choice made by a seed. Not for use by applications.
@NullMarked
package dev.hypha.stream.internal.simulation;

import org.jspecify.annotations.NullMarked;
