/// Converts the values of registers and events to JSON and back, so that they arrive equal.
@NullMarked
package dev.hypha.coordination.internal.json;

import org.jspecify.annotations.NullMarked;
