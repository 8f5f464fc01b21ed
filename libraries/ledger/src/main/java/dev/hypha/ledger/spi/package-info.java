/// What orders the commands of a ledger, and signs its states. Start at [dev.hypha.ledger.spi.LedgerEngine].
@NullMarked
package dev.hypha.ledger.spi;

import org.jspecify.annotations.NullMarked;
