package dev.hypha.ledger.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.json.Json;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Takes the receipts of other ledgers as read-only registers, and credits the tokens that those have sent.
public final class Imports {
    private static final String PREFIX = "trusted/";

    /// The last revision of each imported register. It is kept by ledger, so that other terms cannot repeat a credit.
    private static final String SEEN = "imported/";

    private static final String REFUSED = "HYP-LEDGER-008 not imported";

    private final String ledger;
    private final RegisterStore registers;
    private final SpaceGuard guard;
    private final LockStore locks;
    private final Balances balances;
    private final Map<String, Trusted> byId = new TreeMap<>();

    /// Another ledger, and what was taken from it.
    ///
    /// @param roster the number of the latest roster that has signed an imported receipt
    public record Trusted(Motion.Trust terms, long roster, long credited) {}

    Imports(String ledger, RegisterStore registers, SpaceGuard guard, LockStore locks, Balances balances) {
        this.ledger = ledger;
        this.registers = registers;
        this.guard = guard;
        this.locks = locks;
        this.balances = balances;
        registers
                .listSystem(PREFIX, Trusted.class)
                .forEach(each -> byId.put(each.terms.founding().id(), each));
    }

    void check(Motion.Trust terms) {
        var _ = guard.rulesOf(terms.space());
        String id = terms.founding().id();
        if (id.equals(ledger)) {
            throw Refusal.of(
                    "HYP-LEDGER-008 a ledger cannot import from itself", "name the founding file of the other one");
        }
        byId.forEach((other, known) -> {
            if (!other.equals(id)
                    && known.terms.founding().name().equals(terms.founding().name())) {
                throw Refusal.of(
                        "HYP-LEDGER-008 another trusted ledger has this name", other + ", and their keys would mix");
            }
        });
    }

    void trust(Motion.Trust terms) {
        Trusted before = byId.getOrDefault(terms.founding().id(), new Trusted(terms, 0, 0));
        store(new Trusted(terms, before.roster, before.credited));
    }

    private void store(Trusted trusted) {
        String id = trusted.terms.founding().id();
        if (!trusted.equals(byId.put(id, trusted))) {
            registers.putSystem(PREFIX + id, trusted);
        }
    }

    /// Returns the key of the register.
    String take(String author, Receipt receipt) {
        @Nullable Trusted trusted = byId.get(receipt.ledger());
        if (trusted == null) {
            throw Refusal.of(
                    REFUSED,
                    "no motion has named the ledger " + receipt.ledger() + "; 'hypha ledger propose trust' does");
        }
        Motion.Trust terms = trusted.terms;
        var _ = guard.rulesFor(author, terms.space());
        long roster = receipt.verify(terms.founding()).number();
        String name = receipt.space() + "/" + receipt.key();
        String key = SpaceGuard.IMPORTED + terms.founding().name() + "/" + name;
        String seenKey = SEEN + receipt.ledger() + "/" + Hashes.nameOf(name.getBytes(UTF_8));
        long seen = registers.getSystem(seenKey, Long.class).orElse(0L);
        if (receipt.revision() == seen && registers.get(terms.space(), key).isPresent()) {
            return key;
        } else if (receipt.revision() < Math.max(seen, 1)) {
            throw Refusal.of(
                    REFUSED,
                    "the receipt has revision " + receipt.revision() + ", and " + seen
                            + " was imported; get a new one");
        } else if (roster < trusted.roster) {
            throw Refusal.of(
                    REFUSED,
                    "roster " + roster + " has signed the receipt, and roster " + trusted.roster
                            + " is known; get a new one");
        } else if (!JsonText.isOneValue(receipt.value())) {
            throw Refusal.of(REFUSED, "the value is not JSON");
        }
        Optional<Action.Send> credit = seen == 0 ? creditOf(receipt, trusted) : Optional.empty();
        registers.commit(
                author,
                List.of(new Write(terms.space(), key, Optional.of(receipt.value()), Condition.always())),
                locks.table);
        registers.putSystem(seenKey, Long.toString(receipt.revision()));
        credit.ifPresent(sent ->
                balances.issue(sent.to(), sent.amount(), terms.founding().name()));
        store(new Trusted(
                terms,
                roster,
                trusted.credited + credit.map(Action.Send::amount).orElse(0L)));
        return key;
    }

    private Optional<Action.Send> creditOf(Receipt receipt, Trusted trusted) {
        if (!receipt.space().equals(RegisterCell.SYSTEM) || !receipt.key().startsWith(Balances.SENT)) {
            return Optional.empty();
        }
        Action.Send sent = Json.read(receipt.value(), Action.Send.class, receipt.key());
        if (!sent.ledger().equals(ledger)) {
            throw Refusal.of(REFUSED, "the tokens were sent to " + sent.ledger() + "; import them there");
        } else if (trusted.credited + sent.amount() > trusted.terms.credit()) {
            throw Refusal.of(
                    REFUSED,
                    trusted.credited + " of " + trusted.terms.credit() + " tokens are credited, and " + sent.amount()
                            + " do not fit; propose the trust with more --credit, and import again");
        }
        balances.checkIssue(sent.to(), sent.amount());
        return Optional.of(sent);
    }
}
