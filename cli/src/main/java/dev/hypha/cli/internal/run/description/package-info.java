/// What belongs to a run beside its code, so that the program and its functions mean the same on every machine.
@NullMarked
package dev.hypha.cli.internal.run.description;

import org.jspecify.annotations.NullMarked;
