/// The keys of the engine.
@NullMarked
package dev.hypha.coordination.etcd.internal;

import org.jspecify.annotations.NullMarked;
