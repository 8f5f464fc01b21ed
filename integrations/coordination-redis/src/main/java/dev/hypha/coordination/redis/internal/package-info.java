/// The keys of the engine.
@NullMarked
package dev.hypha.coordination.redis.internal;

import org.jspecify.annotations.NullMarked;
