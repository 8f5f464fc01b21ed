/// Kinds of units other than jars. Start at [UnitKind].
@NullMarked
package dev.hypha.units.spi;

import org.jspecify.annotations.NullMarked;
