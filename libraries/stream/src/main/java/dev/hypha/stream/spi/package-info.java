/// What others implement to extend streams: a [Source], a [Sink], a [StateStore], and the [StreamExtension] that gives
/// them and programs a name in job files.
@NullMarked
package dev.hypha.stream.spi;

import org.jspecify.annotations.NullMarked;
