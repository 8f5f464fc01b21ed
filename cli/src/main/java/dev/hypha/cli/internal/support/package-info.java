/// What the groups of commands share: base classes, options and output. Start at [CommandGroup].
@NullMarked
package dev.hypha.cli.internal.support;

import org.jspecify.annotations.NullMarked;
