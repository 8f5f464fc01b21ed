package dev.hypha.ledger;

import java.nio.file.Path;
import java.util.List;

/// The rosters that have taken office since the founding. A member keeps it outside its state, to find the others
/// when that is lost.
///
/// @param rosters in their order
public record RosterChain(List<Handover> rosters) {
    /// Copies the list.
    public RosterChain {
        rosters = List.copyOf(rosters);
    }

    /// Reads a file, without verifying it.
    ///
    /// @param file `rosters.json` of a member's folder
    /// @return the chain
    /// @throws LedgerException if it is no such file
    public static RosterChain read(Path file) {
        return Documents.read(file, RosterChain.class, "HYP-LEDGER-001");
    }

    /// The content of its file.
    ///
    /// @return JSON
    public String toJson() {
        return Documents.write(this);
    }

    /// Checks that each roster is signed by the one before it.
    ///
    /// @param founding has the first roster
    /// @return the last roster
    /// @throws LedgerException with the reason, if one is not
    public Roster verify(Founding founding) {
        String id = founding.id();
        Roster roster = founding.roster();
        for (Handover each : rosters) {
            roster = each.verify(id, roster);
        }
        return roster;
    }
}
