/// How a framework that hosts a node takes part in its calls. Only the Spring Boot starter uses this package; it is
/// not an API.
@NullMarked
package dev.hypha.core.internal.hosting;

import org.jspecify.annotations.NullMarked;
