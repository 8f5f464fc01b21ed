package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.state.Command;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.List;

/// Which rules the state machine follows. Members of two releases must compute the same state, so the rules of format
/// 2 begin only when every member has announced that it knows them.
///
/// The announcement is a command of format 1 that no program can send: it settles a write id of 1970. So a release
/// stores it like any other, and no log of a release contains it.
public final class StateFormat {
    private static final String CELL = "format";
    private static final long FIRST = 1;
    private static final long LATEST = 2;
    private static final Command.Id ID = new Command.Id(0, LATEST);

    public static final Action ANNOUNCEMENT = new Action.Operate(new Command.Settle(RegisterCell.SYSTEM, ID));

    private final ChangedCells changes;
    private long number;

    StateFormat(StoredCells stored, ChangedCells changes) {
        this.changes = changes;
        number = stored.isEmpty() ? FIRST : stored.number(CELL);
        if (number < FIRST || number > LATEST) {
            throw new LedgerException("HYP-LEDGER-010 the state has format " + number
                    + ", and this release reads up to " + LATEST + "; run the release that wrote it");
        }
    }

    void store() {
        changes.putNumber(CELL, number);
    }

    boolean isLatest() {
        return number == LATEST;
    }

    /// The members for whose announcement the ledger waits. An announcement lasts as long as a write id.
    List<String> awaited(Roster roster, WriteIds ids) {
        return isLatest()
                ? List.of()
                : roster.names().stream()
                        .filter(each -> !ids.has(WriteIds.cell(each, RegisterCell.SYSTEM, ID)))
                        .toList();
    }

    void advanceIfAllKnow(Roster roster, WriteIds ids) {
        if (!isLatest() && awaited(roster, ids).isEmpty()) {
            number = LATEST;
            store();
        }
    }
}
