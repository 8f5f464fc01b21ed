package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The payments that have an id. Each is the register `payment/MEMBER/ID`, so it has a receipt.
public final class Payments {
    private static final String PREFIX = "payment/";
    private static final int KEPT = 100_000;

    private final RegisterStore registers;
    private final Balances balances;

    /// The keys of each member, the oldest first.
    private final Map<String, ArrayDeque<String>> keys = new HashMap<>();

    /// The value of a register.
    ///
    /// @param sent the number that follows [Balances#SENT]; 0 for a transfer
    public record Paid(String ledger, String to, long amount, long sent) {}

    Payments(RegisterStore registers, Balances balances) {
        this.registers = registers;
        this.balances = balances;
        registers.table.range(RegisterCell.SYSTEM, PREFIX).cells().stream()
                .sorted(Comparator.comparingLong(Result.Cell::revision))
                .forEach(each -> keysOf(each.key().split("/", 3)[1]).add(each.key()));
    }

    private ArrayDeque<String> keysOf(String member) {
        return keys.computeIfAbsent(member, _ -> new ArrayDeque<>());
    }

    /// Returns [Paid#sent].
    long pay(String author, Action.Pay order) {
        String key = PREFIX + author + "/" + order.id();
        Optional<Paid> earlier = registers.getSystem(key, Paid.class);
        if (earlier.isPresent()) {
            Paid paid = earlier.get();
            if (!paid.equals(new Paid(order.ledger(), order.to(), order.amount(), paid.sent))) {
                throw Refusal.of(
                        "HYP-LEDGER-007 the id belongs to another payment",
                        "'" + order.id() + "' has paid " + paid.amount + " to " + paid.to + "; choose another id");
            }
            return paid.sent;
        }
        long sent = 0;
        if (order.ledger().isEmpty()) {
            balances.transfer(author, order.to(), order.amount(), order.id());
        } else {
            sent = balances.send(author, new Action.Send(order.ledger(), order.to(), order.amount()), order.id());
        }
        registers.putSystem(key, new Paid(order.ledger(), order.to(), order.amount(), sent));
        keysOf(author).add(key);
        if (keysOf(author).size() > KEPT) {
            registers.delete(RegisterCell.SYSTEM, keysOf(author).remove());
        }
        return sent;
    }
}
