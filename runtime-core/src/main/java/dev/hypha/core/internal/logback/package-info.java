/// What the commands and the Spring Boot starter share for Logback, which a node need not have. It is not an API.
@NullMarked
package dev.hypha.core.internal.logback;

import org.jspecify.annotations.NullMarked;
