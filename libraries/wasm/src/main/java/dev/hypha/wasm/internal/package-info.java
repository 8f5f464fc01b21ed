/// How a module is checked and run. Not for applications.
///
/// A [Program] is a module that [Outline] and [ModuleCheck] have accepted. Each call runs on the [GuestThreads], in a
/// [Guest]: one instance, with its [ExtismHost] and [WasiHost].
@NullMarked
package dev.hypha.wasm.internal;

import org.jspecify.annotations.NullMarked;
