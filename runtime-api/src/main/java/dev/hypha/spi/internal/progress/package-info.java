/// What a progress line and the console's screen of a batch share. It names no other package of Hypha, so that the
/// API can use it. It is not an API.
@NullMarked
package dev.hypha.spi.internal.progress;

import org.jspecify.annotations.NullMarked;
