/// The routes and the screen of units of code, WebAssembly and shared values.
@NullMarked
package dev.hypha.units.console;

import org.jspecify.annotations.NullMarked;
