/// What the Raft engine declares to a node. It is not an API.
@NullMarked
package dev.hypha.coordination.ratis.internal;

import org.jspecify.annotations.NullMarked;
