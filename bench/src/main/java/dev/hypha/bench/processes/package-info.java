/// What a function pays for a process of its own.
@NullMarked
package dev.hypha.bench.processes;

import org.jspecify.annotations.NullMarked;
