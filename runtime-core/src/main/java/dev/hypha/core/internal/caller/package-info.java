/// The caller's side of a call, as far as it needs no node: its states ([CallerState]), the [Handle] on which a program
/// waits, scopes, and the rules for retries and for the choice of nodes.
@NullMarked
package dev.hypha.core.internal.caller;

import org.jspecify.annotations.NullMarked;
