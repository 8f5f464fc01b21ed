/// Coordination whose log is in Redis. `coordination.algorithm: redis` selects it; see `docs/coordination-stores.md`.
@NullMarked
package dev.hypha.coordination.redis;

import org.jspecify.annotations.NullMarked;
