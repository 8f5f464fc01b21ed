/// Registers, locks and approvals that organisations share while less than a third of their weight lies.
///
/// Each organisation runs one member, and trusts only that one. Programs reach it with [dev.hypha.ledger.Ledger#of].
/// Anyone who has the [dev.hypha.ledger.Founding] can check a [dev.hypha.ledger.Receipt], without any member.
/// `docs/ledger.md` is the guide.
@NullMarked
package dev.hypha.ledger;

import org.jspecify.annotations.NullMarked;
