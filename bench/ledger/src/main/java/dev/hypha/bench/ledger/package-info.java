/// Measures a ledger beside the bare platform of Hiero. Start at [dev.hypha.bench.ledger.LedgerSpeed].
@NullMarked
package dev.hypha.bench.ledger;

import org.jspecify.annotations.NullMarked;
