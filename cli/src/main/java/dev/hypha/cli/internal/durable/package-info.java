/// The commands of `hypha durable`.
@NullMarked
package dev.hypha.cli.internal.durable;

import org.jspecify.annotations.NullMarked;
