/// The step of rollouts that waits for a receipt.
@NullMarked
package dev.hypha.ledger.rollout;

import org.jspecify.annotations.NullMarked;
