/// The messages between the coordination services of nodes, and what carries them.
@NullMarked
package dev.hypha.coordination.internal.net;

import org.jspecify.annotations.NullMarked;
