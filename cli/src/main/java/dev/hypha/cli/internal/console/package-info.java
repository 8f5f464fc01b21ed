/// `hypha console`, which serves the REST API and the web console.
@NullMarked
package dev.hypha.cli.internal.console;

import org.jspecify.annotations.NullMarked;
