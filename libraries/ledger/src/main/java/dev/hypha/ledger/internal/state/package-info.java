/// The state machine that every member runs. It trusts no command, and its cells depend on nothing but the log.
@NullMarked
package dev.hypha.ledger.internal.state;

import org.jspecify.annotations.NullMarked;
