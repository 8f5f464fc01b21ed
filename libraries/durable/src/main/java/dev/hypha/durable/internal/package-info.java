/// Connects the API with a node: its service, the requests to the store, and the way of a client through a worker.
@NullMarked
package dev.hypha.durable.internal;

import org.jspecify.annotations.NullMarked;
