/// The code that a node can run: its units, their functions, and the codecs of their values.
@NullMarked
package dev.hypha.core.internal.code;

import org.jspecify.annotations.NullMarked;
