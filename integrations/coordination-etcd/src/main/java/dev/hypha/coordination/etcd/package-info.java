/// Coordination whose log is in etcd. `coordination.algorithm: etcd` selects it; see `docs/coordination-stores.md`.
@NullMarked
package dev.hypha.coordination.etcd;

import org.jspecify.annotations.NullMarked;
