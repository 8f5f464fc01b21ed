/// What Hypha's libraries need of a node beyond the public API. It is not an API, and changes with them.
@NullMarked
package dev.hypha.core.internal.bridge;

import org.jspecify.annotations.NullMarked;
