/// The child JVMs of libraries. A [dev.hypha.core.internal.children.ChildPool] lends them, limits their memory, and
/// ends them; what they do, and how they are spoken to, is up to each library.
@NullMarked
package dev.hypha.core.internal.children;

import org.jspecify.annotations.NullMarked;
