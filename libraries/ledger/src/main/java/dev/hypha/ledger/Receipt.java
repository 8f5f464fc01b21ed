package dev.hypha.ledger;

import dev.hypha.ledger.internal.proof.RegisterCell;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Proves to anyone who has the [Founding] that a register had a value. Believe nothing in it before [#verify].
///
/// It does not prove that the value is still current. And two thirds of a former roster can forge one for a verifier
/// that knows of no later roster.
///
/// @param ledger the id of the ledger
/// @param space the space of the register
/// @param key its key
/// @param value its JSON, exactly as it is stored
/// @param revision the number of the write
/// @param author the member that wrote or proposed it
/// @param proof signed by the last of the rosters
/// @param rosters all rosters after the founding, in their order
public record Receipt(
        String ledger,
        String space,
        String key,
        String value,
        long revision,
        String author,
        Proof proof,
        List<Handover> rosters) {
    private static final String CODE = "HYP-LEDGER-002";

    /// Copies the list.
    public Receipt {
        rosters = List.copyOf(rosters);
    }

    /// Reads a file, without verifying it.
    ///
    /// @param file as `hypha ledger receipt` writes it
    /// @return the receipt
    /// @throws LedgerException if it is cut off, or no such file
    public static Receipt read(Path file) {
        return Documents.read(file, Receipt.class, CODE);
    }

    /// Reads a text, without verifying it.
    ///
    /// @param json from [#toJson]
    /// @return the receipt
    /// @throws LedgerException if it is cut off, or no receipt
    public static Receipt parse(String json) {
        return Documents.parse(json, "the text", Receipt.class, CODE);
    }

    /// The content of its file.
    ///
    /// @return JSON
    public String toJson() {
        return Documents.write(this);
    }

    /// Checks the receipt with the JDK's algorithms. No member is asked.
    ///
    /// @param founding that of the ledger from which it should come
    /// @return the roster that has signed it
    /// @throws LedgerException with the reason, if it is forged or of another ledger
    public Roster verify(Founding founding) {
        String id = founding.id();
        if (!ledger.equals(id)) {
            throw refusal(
                    "it is of the ledger " + ledger + ", but the founding of " + founding.name() + " has the id " + id);
        }
        Roster roster = new RosterChain(rosters).verify(founding);
        Optional<String> flaw;
        try {
            flaw = proof.flaw(new RegisterCell(id, revision, author, value).hash(space, key), roster);
        } catch (IllegalArgumentException e) {
            flaw = Optional.of("no ledger has such a register: " + e.getMessage());
        }
        if (flaw.isPresent()) {
            throw refusal(flaw.get());
        }
        return roster;
    }

    static LedgerException refusal(String why) {
        return new LedgerException(CODE + " the receipt is refused: " + why + "; get it from a member that you trust");
    }
}
