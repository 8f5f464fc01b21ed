/// Sends files between nodes in pieces, for shared values and for units.
@NullMarked
package dev.hypha.blobs.internal.transfer;

import org.jspecify.annotations.NullMarked;
