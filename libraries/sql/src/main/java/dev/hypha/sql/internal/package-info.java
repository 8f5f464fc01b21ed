/// The tables of a cluster's state, and how their rows travel. Not an API.
@NullMarked
package dev.hypha.sql.internal;

import org.jspecify.annotations.NullMarked;
