/// What Hypha's own modules share about stores; it is not an API.
@NullMarked
package dev.hypha.checkpoint.internal;

import org.jspecify.annotations.NullMarked;
