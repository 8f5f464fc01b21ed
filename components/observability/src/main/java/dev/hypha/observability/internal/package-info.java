/// What this module shares with the Spring Boot starter. It is not an API.
@NullMarked
package dev.hypha.observability.internal;

import org.jspecify.annotations.NullMarked;
