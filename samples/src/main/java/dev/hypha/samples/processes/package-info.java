/// A parser that some inputs break, in processes of its own.
@NullMarked
package dev.hypha.samples.processes;

import org.jspecify.annotations.NullMarked;
