/// The implementation of the API on every node and client. It finds leaders, repeats requests, and renews locks.
@NullMarked
package dev.hypha.coordination.internal.client;

import org.jspecify.annotations.NullMarked;
