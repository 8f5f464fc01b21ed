package dev.hypha.ledger;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The members of a ledger between two changes.
///
/// @param number 0 at the founding, and one more with each change
/// @param members 4 to 32, of which none has a third of the weight
public record Roster(long number, List<Member> members) {
    private static final int MEMBERS_MIN = 4;
    private static final int MEMBERS_MAX = 32;

    /// Checks that the ledger survives any one of the members.
    public Roster {
        members = List.copyOf(members);
        if (members.size() < MEMBERS_MIN || members.size() > MEMBERS_MAX) {
            throw Member.wrong("a ledger has " + MEMBERS_MIN + " to " + MEMBERS_MAX + " members, not " + members.size()
                    + "; with fewer, one liar has a third of the weight");
        }
        checkDistinct(members, "name", Member::name);
        checkDistinct(members, "address", Member::address);
        checkDistinct(members, "key, or keys that begin alike", Member::number);
        long total = members.stream().mapToLong(Member::weight).sum();
        for (Member each : members) {
            if (3 * each.weight() >= total) {
                throw Member.wrong(each.name() + " would have " + each.weight() + " of the weight " + total
                        + ", and could stop the ledger alone; give each member less than a third");
            }
        }
    }

    private static void checkDistinct(List<Member> members, String what, Function<Member, Object> part) {
        Map<Object, Member> seen = new HashMap<>();
        for (Member each : members) {
            @Nullable Member other = seen.put(part.apply(each), each);
            if (other != null) {
                throw Member.wrong(other.name() + " and " + each.name() + " have the same " + what
                        + "; each member needs its own");
            }
        }
    }

    /// Finds a member.
    ///
    /// @param name its name
    /// @return empty if it is not in this roster
    public Optional<Member> member(String name) {
        for (Member each : members) { // asked for every command, so without a stream
            if (each.name().equals(name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /// The names of all members.
    ///
    /// @return in the order of the roster
    public List<String> names() {
        return members.stream().map(Member::name).toList();
    }

    /// The weight of all members.
    ///
    /// @return the sum
    public long weight() {
        return members.stream().mapToLong(Member::weight).sum();
    }

    /// The weight of some members. Each counts once, and strangers do not count.
    ///
    /// @param names their names
    /// @return the sum
    public long weightOf(Collection<String> names) {
        return members.stream()
                .filter(each -> names.contains(each.name()))
                .mapToLong(Member::weight)
                .sum();
    }

    /// Whether some members can decide for all.
    ///
    /// @param names their names
    /// @return true if they have more than two thirds of the weight
    public boolean hasQuorum(Collection<String> names) {
        return 3 * weightOf(names) > 2 * weight();
    }

    /// The value of its register in the space `ledger`, which members sign.
    ///
    /// @return JSON without blanks
    public String toJson() {
        return Documents.canonical(this);
    }
}
