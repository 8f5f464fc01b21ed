package dev.hypha.ledger.internal.state;

import java.util.HashMap;
import java.util.Map;

/// Limits the work that one member can cause in a round, in units of fuel. Its further commands are skipped, and an
/// honest member sends them again.
final class Budgets {
    static final long COMMAND = 500;
    static final long SIGNATURE = 100_000;
    private static final long ROUND = 10_000_000;

    private final Map<String, Long> spent = new HashMap<>();
    private String author = "";

    /// Lets a member pay for what follows. Returns false if it has nothing left.
    boolean begin(String member) {
        author = member;
        return spent.getOrDefault(member, 0L) < ROUND;
    }

    void spend(long fuel) {
        spent.merge(author, fuel, Long::sum);
    }

    void endRound() {
        spent.clear();
    }
}
