package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.coordination.spi.EngineContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Decides where a group belongs, and which single change brings it closer to that.
///
/// Members are ranked by rendezvous hashing, so a node that comes or goes affects only its own share of the groups.
/// Replicas go to different zones as far as there are any.
///
/// @param replicas how many members a group should have
/// @param live the zone of each member that answers
/// @param awaited the members that do not answer, but are expected back
/// @param retired the members that an operator has retired
record GroupPlacement(int replicas, Map<String, String> live, Set<String> awaited, Set<String> retired) {

    /// Adds or removes one member.
    record Move(boolean adds, String member) {
        static Move adding(String member) {
            return new Move(true, member);
        }

        static Move removing(String member) {
            return new Move(false, member);
        }
    }

    /// The members that a group should have.
    List<String> target(int group) {
        // The hash is that of the node's name, so a node that has lost its folder gets the same groups again.
        List<String> ranked = live.keySet().stream()
                .filter(member -> !retired.contains(member))
                .sorted(Comparator.comparingLong((String member) -> Spaces.scramble(((long) group << 32)
                                + EngineContext.nodeOf(member).name().hashCode()))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        Map<String, Integer> perZone = new HashMap<>();
        Map<String, Integer> rankInZone = new HashMap<>();
        ranked.forEach(member -> rankInZone.put(member, perZone.merge(live.getOrDefault(member, ""), 1, Integer::sum)));
        return ranked.stream()
                .sorted(Comparator.comparingInt(member -> rankInZone.getOrDefault(member, 0)))
                .limit(replicas)
                .toList();
    }

    /// The next change of a group. A dead member is only removed after it was replaced, and groups are not balanced
    /// while a member restarts.
    ///
    /// @param broken the members whose data is lost or wrong
    Optional<Move> next(int group, List<String> members, Set<String> broken) {
        Optional<Move> repair = removal(
                members,
                broken,
                member -> broken.contains(member) || (retired.contains(member) && !live.containsKey(member)));
        if (repair.isPresent()) {
            return repair;
        }
        List<String> target = target(group);
        List<String> wanted =
                members.stream().filter(member -> !retired.contains(member)).toList();
        boolean settled = Collections.disjoint(members, awaited);
        if (members.size() <= replicas && (settled || wanted.size() < replicas)) {
            Optional<String> missing =
                    target.stream().filter(member -> !members.contains(member)).findFirst();
            if (missing.isPresent()) {
                return Optional.of(Move.adding(missing.get()));
            }
        }
        return removal(members, broken, retired::contains)
                .or(() -> removal(members, broken, member -> members.size() > replicas && !target.contains(member)));
    }

    /// Prefers dead members, and never leaves the group without a live majority.
    private Optional<Move> removal(List<String> members, Set<String> broken, Predicate<String> unwanted) {
        return members.stream()
                .filter(unwanted)
                .filter(leaving -> 2
                                * members.stream()
                                        .filter(other -> !other.equals(leaving)
                                                && live.containsKey(other)
                                                && !broken.contains(other))
                                        .count()
                        > members.size() - 1L)
                .min(Comparator.comparing(live::containsKey))
                .map(Move::removing);
    }
}
