/// The rules for cells that graphs, streams, SQL and the replay of alerts share.
@NullMarked
package dev.hypha.text.internal;

import org.jspecify.annotations.NullMarked;
