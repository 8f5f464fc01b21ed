/// The commands of `hypha value`.
@NullMarked
package dev.hypha.cli.internal.value;

import org.jspecify.annotations.NullMarked;
