/// Streams in the REST API and the web console. A console finds [StreamConsole] on its class path.
@NullMarked
package dev.hypha.stream.console;

import org.jspecify.annotations.NullMarked;
