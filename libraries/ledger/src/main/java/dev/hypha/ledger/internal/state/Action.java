package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.state.Command;
import dev.hypha.ledger.Account;
import dev.hypha.ledger.Handover;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.internal.proof.Hashes;
import java.util.Base64;
import java.util.List;

/// What a member asks of the ledger. Constructors check the limits, so they also hold for the commands of liars.
public sealed interface Action {
    /// Writes registers, or changes a claim to a lock.
    record Operate(Command command) implements Action {}

    /// Changes nothing. A read waits for it, so that it sees all earlier writes.
    record Marker() implements Action {}

    /// Reports that the times of some timers have passed on the author's clock.
    record Elapsed(List<Long> timers) implements Action {}

    record Propose(Motion motion) implements Action {}

    record Vote(long proposal, boolean approves) implements Action {}

    /// Stores the proof of the next roster, after which the members change to it.
    record Endorse(Handover handover) implements Action {}

    /// Stores a piece of a module. The first piece replaces the author's earlier upload.
    record Upload(int index, String base64) implements Action {
        public static final int PIECE_BYTES = 96 << 10;

        public Upload {
            int bytes = Base64.getDecoder().decode(base64).length;
            if (index < 0 || bytes > PIECE_BYTES || (long) index * PIECE_BYTES + bytes > SpaceRules.Rule.BYTES_MAX) {
                throw new IllegalArgumentException("piece " + index + " does not fit into a module");
            }
        }
    }

    record Transfer(String to, long amount) implements Action {
        public Transfer {
            Account.checkAmount(amount);
        }
    }

    record Bond(long amount) implements Action {
        public Bond {
            if (amount != 0) {
                Account.checkAmount(amount);
            }
        }
    }

    /// Locks tokens for another ledger. It is also the value of the register `sent/NUMBER`.
    record Send(String ledger, String to, long amount) implements Action {
        public Send {
            Account.checkAmount(amount);
            if (!Hashes.isName(ledger) || !to.matches("[a-z0-9-]{1,32}")) {
                throw new LedgerException("HYP-LEDGER-007 tokens are sent to the id of a ledger and the name of one of"
                        + " its members, not to '" + ledger + "' and '" + to + "'");
            }
        }
    }

    /// A [Transfer] or a [Send] that takes effect once for its id. It needs format 2.
    ///
    /// @param ledger empty for a transfer
    record Pay(String id, String ledger, String to, long amount) implements Action {
        public Pay {
            Account.checkAmount(amount);
            if (!id.matches("[\\w./:@-]{1,100}")) {
                throw new LedgerException(
                        "HYP-LEDGER-007 the id of a payment has 1 to 100 of the characters a-z A-Z 0-9 _ . / : @ -");
            }
        }
    }

    record Import(Receipt receipt) implements Action {}
}
