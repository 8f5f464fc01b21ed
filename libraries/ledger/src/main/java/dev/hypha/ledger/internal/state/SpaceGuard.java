package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException.Kind;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The rules of all spaces. Every write of a member passes through here.
final class SpaceGuard {
    /// The beginning of the keys of imported registers.
    static final String IMPORTED = "@";

    private static final String PREFIX = "space/";

    private final RegisterStore registers;
    private final LockStore locks;
    private final RuleModules modules;
    private final Map<String, SpaceRules> bySpace = new TreeMap<>();

    SpaceGuard(RegisterStore registers, LockStore locks, RuleModules modules) {
        this.registers = registers;
        this.locks = locks;
        this.modules = modules;
        registers.listSystem(PREFIX, SpaceRules.class).forEach(each -> bySpace.put(each.space(), each));
    }

    List<SpaceRules> all() {
        return List.copyOf(bySpace.values());
    }

    void set(SpaceRules rules) {
        bySpace.put(rules.space(), rules);
        registers.putSystem(PREFIX + rules.space(), rules);
    }

    /// The rules of a space to which a member may write.
    SpaceRules rulesFor(String author, String space) {
        SpaceRules rules = rulesOf(space);
        if (!rules.writers().isEmpty() && !rules.writers().contains(author)) {
            throw Refusal.notAllowed("the writers of '" + space + "' are " + rules.writers() + ", and " + author
                    + " is not among them; 'hypha ledger propose space' changes that");
        }
        return rules;
    }

    SpaceRules rulesOf(String space) {
        if (space.equals(RegisterCell.SYSTEM)) {
            throw Refusal.notAllowed("only the ledger itself writes the space 'ledger'; use another one");
        }
        return find(space)
                .orElseThrow(() -> Refusal.notAllowed("there is no space '" + space + "', only " + bySpace.keySet()
                        + "; 'hypha ledger propose space' creates one"));
    }

    Optional<SpaceRules> find(String space) {
        return Optional.ofNullable(bySpace.get(space)).or(() -> Optional.ofNullable(bySpace.get(SpaceRules.OTHERS)));
    }

    SpaceRules rulesForDirectWrite(String author, String space) {
        SpaceRules rules = rulesFor(author, space);
        if (rules.approvals() > 0) {
            throw Refusal.notAllowed(
                    "a commit in '" + space + "' needs " + rules.approvals() + " approvals; propose it");
        }
        return rules;
    }

    /// Checks what does not depend on the state, and returns the parts that write.
    static List<Write> checkForm(List<Write> parts) {
        List<Write> writes = new ArrayList<>(parts);
        writes.removeIf(SpaceGuard::isRequirement);
        for (Write each : writes) {
            if (each.key().startsWith(IMPORTED)) {
                throw Refusal.notAllowed("'" + each.key() + "' begins with @, so only an import can write it");
            } else if (each.json().filter(json -> !JsonText.isOneValue(json)).isPresent()) {
                throw Refusal.of(
                        Kind.BAD_VALUE,
                        "the text for '" + each.key() + "' is not one value of JSON with at most 500 levels");
            }
        }
        if (writes.isEmpty()) {
            throw Refusal.notAllowed("a commit has only requirements; add a write");
        }
        return writes;
    }

    private static boolean isRequirement(Write write) {
        return write.json().filter(String::isEmpty).isPresent();
    }

    /// Makes a commit that has its approvals or needs none, and returns the revision of its last write.
    long commit(String author, SpaceRules rules, List<Write> parts) {
        List<Write> writes = checkForm(parts);
        parts.forEach(each -> checkConditions(author, each));
        rules.rule().ifPresent(rule -> modules.check(rule, author, writes));
        return registers.commit(author, writes, locks.table);
    }

    /// Tokens are no secret, so a hold counts only for its own member. The table checks the other conditions of writes.
    private void checkConditions(String author, Write write) {
        for (Condition each : write.condition().parts()) {
            if (each instanceof Condition.Held held) {
                checkHeld(author, write.key(), held);
            } else if (isRequirement(write) && !holds(each, registers.get(write.space(), write.key()))) {
                throw Refusal.of(
                        Kind.CONFLICT,
                        "the register '" + write.key() + "' is not as the commit requires; read it again");
            }
        }
    }

    void checkHeld(String author, String key, Condition.Held held) {
        if (!locks.isHeldBy(author, held.lock(), held.token())) {
            throw Refusal.of(
                    Kind.NOT_HELD,
                    "the write of '" + key + "' was refused, because " + author + " does not hold the lock '"
                            + held.lock() + "' with token " + held.token() + "; take the lock again, and read again");
        }
    }

    private static boolean holds(Condition condition, Optional<Result.Cell> cell) {
        return switch (condition) {
            case Condition.Absent() -> cell.isEmpty();
            case Condition.Unchanged(long read) ->
                cell.filter(it -> it.revision() == read).isPresent();
            default -> true;
        };
    }
}
