/// The route and the screen of the child JVMs of functions. A console that has this artifact finds them by itself.
@NullMarked
package dev.hypha.processes.console;

import org.jspecify.annotations.NullMarked;
