/// What Hypha's own modules share, such as the search for services and the log of nodes. It is not an API.
@NullMarked
package dev.hypha.spi.internal;

import org.jspecify.annotations.NullMarked;
