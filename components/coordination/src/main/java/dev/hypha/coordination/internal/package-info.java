/// Assembles the client, the server and the bus of a node, and checks who may ask them what.
@NullMarked
package dev.hypha.coordination.internal;

import org.jspecify.annotations.NullMarked;
