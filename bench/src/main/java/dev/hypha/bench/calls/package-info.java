/// Measures calls to another JVM, beside bare Netty and other systems.
@NullMarked
package dev.hypha.bench.calls;

import org.jspecify.annotations.NullMarked;
