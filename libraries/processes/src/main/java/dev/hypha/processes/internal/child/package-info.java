/// What runs in a child JVM. It is no node: it has the classes of its functions, a codec, and a link to its parent.
/// Start at [dev.hypha.processes.internal.child.ChildMain].
@NullMarked
package dev.hypha.processes.internal.child;

import org.jspecify.annotations.NullMarked;
