/// The node's side. [dev.hypha.processes.internal.node.ProcessService] gives a call to the `ClassChildren` of its
/// class, which borrow a `FunctionProcess`, and an `Exchange` follows the call there until its outcome.
@NullMarked
package dev.hypha.processes.internal.node;

import org.jspecify.annotations.NullMarked;
