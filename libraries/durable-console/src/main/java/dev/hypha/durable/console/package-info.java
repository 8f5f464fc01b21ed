/// Durable calls in the REST API and the web console.
@NullMarked
package dev.hypha.durable.console;

import org.jspecify.annotations.NullMarked;
