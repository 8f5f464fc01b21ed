/// The commands of `hypha alerts`.
@NullMarked
package dev.hypha.cli.internal.alert;

import org.jspecify.annotations.NullMarked;
