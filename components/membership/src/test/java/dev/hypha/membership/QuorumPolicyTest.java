package dev.hypha.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterNode;
import dev.hypha.ClusterView;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests which sides of a divided cluster continue.
class QuorumPolicyTest {
    private static final ClusterNode.State THERE = ClusterNode.State.ACTIVE;
    private static final ClusterNode.State GONE = ClusterNode.State.DEAD;
    private static final ClusterNode.State LEFT = ClusterNode.State.LEFT;

    /// Creates a view of nodes whose age is given by their number. The first present node is the observer.
    private static ClusterView view(ClusterNode.State... states) {
        List<ClusterEvent> events = new ArrayList<>();
        ClusterView view = null;
        for (int i = 0; i < states.length; i++) {
            ClusterNode node = new ClusterNode(new NodeId("n" + i), i, List.of(), NodeFacts.NONE, states[i]);
            if (view == null && states[i].isPresent()) {
                view = ClusterView.of(node);
            } else {
                events.add(new ClusterEvent.Joined(1, node));
            }
        }
        return view.after(events);
    }

    private static boolean fenced(QuorumPolicy policy, ClusterNode.State... states) {
        return policy.fenced(view(states)).isPresent();
    }

    @Test
    void fixedSizeNeedsMoreThanHalf() {
        QuorumPolicy policy = QuorumPolicy.ofSize(4);
        assertEquals(false, fenced(policy, THERE, THERE, THERE, GONE));
        assertEquals(true, fenced(policy, THERE, THERE, GONE, GONE));
        assertEquals(false, fenced(policy, THERE, THERE, ClusterNode.State.SUSPECT, GONE));
        assertEquals(true, fenced(policy, THERE, THERE, ClusterNode.State.JOINING, GONE));
        assertEquals(true, fenced(policy, THERE));
    }

    @Test
    void learnedSizeGrowsAndShrinksByGoodbyesOnly() {
        QuorumPolicy policy = QuorumPolicy.learned();
        assertEquals(false, fenced(policy, THERE));
        assertEquals(false, fenced(policy, THERE, THERE, THERE, THERE, THERE));
        assertEquals(true, fenced(policy, THERE, THERE, GONE, GONE, GONE));
        // The view has forgotten the dead nodes, but they still count.
        assertEquals(true, fenced(policy, THERE, THERE));
        assertEquals(false, fenced(policy, THERE, THERE, THERE, GONE, GONE));
        assertEquals(false, fenced(policy, THERE, THERE, LEFT, LEFT, LEFT));
    }

    @Test
    void oldestKeepsItsSideUnlessItIsAlone() {
        QuorumPolicy ofOldest = QuorumPolicy.oldest();
        QuorumPolicy ofOthers = QuorumPolicy.oldest();
        assertEquals(false, fenced(ofOldest, THERE, THERE, THERE, THERE));
        assertEquals(false, fenced(ofOthers, THERE, THERE, THERE, THERE));
        assertEquals(false, fenced(ofOldest, THERE, THERE, GONE, GONE));
        assertEquals(true, fenced(ofOthers, GONE, GONE, THERE, THERE));
        assertEquals(true, fenced(ofOldest, THERE, GONE, GONE, GONE));
        assertEquals(false, fenced(ofOthers, GONE, THERE, THERE, THERE));
        assertEquals(true, fenced(ofOthers, GONE, THERE, GONE, GONE));
    }

    @Test
    void ofTwoTheOldestGoesOn() {
        QuorumPolicy ofOldest = QuorumPolicy.oldest();
        QuorumPolicy ofOther = QuorumPolicy.oldest();
        assertEquals(false, fenced(ofOldest, THERE, THERE));
        assertEquals(false, fenced(ofOther, THERE, THERE));
        assertEquals(false, fenced(ofOldest, THERE, GONE));
        assertEquals(true, fenced(ofOther, GONE, THERE));
    }

    @Test
    void offNeverFences() {
        assertEquals(false, fenced(QuorumPolicy.off(), THERE, GONE, GONE));
    }

    private static QuorumPolicy ofFirstThree() {
        return QuorumPolicy.ofMembers(
                Set.of(new NodeId("n0"), new NodeId("n1"), new NodeId("n2")), QuorumPolicy.learned());
    }

    /// A view of seven workers, with a bit for each.
    private static ClusterView view(int present, int withList) {
        NodeFacts listing = new NodeFacts(ofFirstThree().labels(), List.of(), Map.of(), 0, 0, "", true);
        List<ClusterNode> nodes = IntStream.range(0, 7)
                .mapToObj(i -> new ClusterNode(
                        new NodeId("n" + i),
                        i,
                        List.of(),
                        (withList >> i) % 2 == 1 ? listing : NodeFacts.NONE,
                        (present >> i) % 2 == 1 ? THERE : GONE))
                .toList();
        ClusterNode self = nodes.get(Integer.numberOfTrailingZeros(present));
        return ClusterView.of(self)
                .after(nodes.stream()
                        .filter(each -> !each.equals(self))
                        .<ClusterEvent>map(each -> new ClusterEvent.Joined(1, each))
                        .toList());
    }

    @Test
    void onlyMembersCountOnceAllWorkersHaveTheList() {
        QuorumPolicy policy = ofFirstThree();
        assertEquals(Optional.empty(), policy.fenced(view(0b1111111, 0b0111111)));
        assertTrue(policy.fenced(view(0b0000111, 0b0111111)).orElseThrow().contains("until [n6] have"));
        assertEquals(Optional.empty(), policy.fenced(view(0b1111111, 0b1111111)));
        assertEquals(Optional.empty(), policy.fenced(view(0b0000011, 0b1111111)));
        assertTrue(policy.fenced(view(0b1111100, 0b1111111)).orElseThrow().startsWith("1 of 3"));
    }

    @Test
    void noPartitionHasTwoQuorumsWhileWorkersGetTheList() {
        for (int withList = 0; withList < 128; withList++) {
            for (int side = 1; side < 64; side++) {
                assertFalse(anyContinues(side, withList) && anyContinues(127 - side, withList), side + " " + withList);
            }
        }
    }

    private static boolean anyContinues(int side, int withList) {
        Predicate<QuorumPolicy> continues =
                policy -> policy.fenced(view(127, withList)).isEmpty()
                        && policy.fenced(view(side, withList)).isEmpty();
        return ((side & withList) != 0 && continues.test(ofFirstThree()))
                || ((side & ~withList) != 0 && continues.test(QuorumPolicy.learned()));
    }
}
