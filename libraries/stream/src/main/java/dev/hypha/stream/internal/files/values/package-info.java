/// Reads the values of events from text, by the same rules for JSON and CSV.
@NullMarked
package dev.hypha.stream.internal.files.values;

import org.jspecify.annotations.NullMarked;
