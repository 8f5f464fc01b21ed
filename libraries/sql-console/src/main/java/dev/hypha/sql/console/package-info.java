/// SQL in the REST API and the web console.
@NullMarked
package dev.hypha.sql.console;

import org.jspecify.annotations.NullMarked;
