/// The engine of ledgers, on the consensus platform of Hiero.
///
/// Hiero has static state and ends its JVM, so a process runs one engine, once. It is started through classes that are
/// not its API, so its version is fixed.
@NullMarked
package dev.hypha.ledger.hiero;

import org.jspecify.annotations.NullMarked;
