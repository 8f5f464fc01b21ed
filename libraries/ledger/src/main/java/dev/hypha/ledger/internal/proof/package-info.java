/// The bytes that members hash and sign. Receipts depend on them, so they never change.
@NullMarked
package dev.hypha.ledger.internal.proof;

import org.jspecify.annotations.NullMarked;
