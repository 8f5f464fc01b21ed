/// The commands of `hypha ledger`.
@NullMarked
package dev.hypha.cli.internal.ledger;

import org.jspecify.annotations.NullMarked;
