package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.json.Json;
import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Handover;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.RosterChain;
import dev.hypha.ledger.internal.proof.RegisterCell;
import dev.hypha.ledger.spi.Cells;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The current roster, and the way to the next: it is announced in a register, the current one signs that state, a
/// member stores the proof, and the engine restarts all members.
public final class Rosters {
    /// The register with the current roster.
    public static final String CURRENT = "roster";

    /// The proofs are in the state, so that members which join later can give them to others.
    private static final String HANDOVER = "e/";

    private static final RecordCodec<Handover> CODEC = new RecordCodec<>(Handover.class);

    private final String ledger;
    private final RegisterStore registers;
    private final ChangedCells changes;
    private final List<Handover> handovers = new ArrayList<>();
    private Roster current;
    private Optional<Roster> next;

    Rosters(Founding founding, RegisterStore registers, StoredCells stored, ChangedCells changes) {
        this.ledger = founding.id();
        this.registers = registers;
        this.changes = changes;
        current = registers.getSystem(CURRENT, Roster.class).orElseGet(founding::roster);
        next = registers.getSystem(RegisterCell.rosterKey(current.number() + 1), Roster.class);
        stored.below(HANDOVER, (_, bytes) -> handovers.add(CODEC.decode(bytes)));
        handovers.sort(Comparator.comparingLong(each -> each.roster().number()));
        if (stored.isEmpty()) {
            registers.putSystem(CURRENT, current.toJson());
        }
    }

    /// Reads the rosters that have taken office from an untrusted state, as far as they are proven.
    public static RosterChain provenIn(Cells state, Founding founding) {
        List<Handover> proven = new ArrayList<>();
        try {
            byte[] cell =
                    state.get(RegisterCell.key(RegisterCell.SYSTEM, CURRENT)).orElseThrow();
            long last = Json.read(RegisterCell.parse(cell).json(), Roster.class, CURRENT)
                    .number();
            for (Roster roster = founding.roster(); roster.number() < last; ) {
                Handover handover =
                        CODEC.decode(state.get(HANDOVER + (roster.number() + 1)).orElseThrow());
                roster = handover.verify(founding.id(), roster);
                proven.add(handover);
            }
        } catch (RuntimeException e) {
            // A liar's state can be wrong in any way. The engine refuses it, and asks another peer.
        }
        return new RosterChain(proven);
    }

    public Roster current() {
        return current;
    }

    /// The way from the founding to the current roster.
    public RosterChain chain() {
        return new RosterChain(handovers.subList(0, (int) current.number()));
    }

    /// The next roster, while its proof is missing.
    public Optional<Roster> unproven() {
        return next.filter(_ -> !isChangeDue());
    }

    public boolean isChangeDue() {
        return handovers.size() > current.number();
    }

    void checkFollows(Roster roster) {
        if (next.isPresent() || roster.number() != current.number() + 1) {
            throw Refusal.of(
                    "HYP-LEDGER-006 another change of the roster came first",
                    "the ledger has roster " + next.orElse(current).number() + ", and the proposal is for roster "
                            + roster.number() + "; propose it again");
        }
    }

    void announce(Roster roster) {
        next = Optional.of(roster);
        registers.putSystem(RegisterCell.rosterKey(roster.number()), roster.toJson());
    }

    void endorse(Handover handover) {
        if (unproven().equals(Optional.of(handover.roster()))) {
            Roster proven = handover.verify(ledger, current);
            handovers.add(handover);
            changes.put(HANDOVER + proven.number(), () -> CODEC.encode(handover));
        }
    }

    void change() {
        current = next.orElseThrow();
        next = Optional.empty();
        registers.putSystem(CURRENT, current.toJson());
    }
}
