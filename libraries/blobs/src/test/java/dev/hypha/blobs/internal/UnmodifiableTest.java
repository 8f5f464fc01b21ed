package dev.hypha.blobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class UnmodifiableTest {
    record Leaf(String text, Optional<Duration> time) {}

    record Tree(
            List<Leaf> leaves,
            Optional<SequencedSet<List<Integer>>> groups,
            NavigableMap<String, Map<String, Set<Integer>>> index,
            Collection<Tree> children) {}

    private static Tree tree(int depth) {
        NavigableMap<String, Map<String, Set<Integer>>> index = new TreeMap<>(Comparator.reverseOrder());
        index.put("a", new HashMap<>(Map.of("b", new TreeSet<>(Set.of(1, 2)))));
        index.put("z", null);
        return new Tree(
                new ArrayList<>(Arrays.asList(new Leaf("x", Optional.of(Duration.ZERO)), null)),
                Optional.of(new LinkedHashSet<>(List.of(new ArrayList<>(List.of(2)), new ArrayList<>(List.of(1))))),
                index,
                new ArrayList<>(depth == 0 ? List.of() : List.of(tree(depth - 1))));
    }

    @Test
    void aValueStaysEqualAndOrderedAndNoCollectionInItCanBeChanged() {
        Tree decoded = tree(1);
        Tree tree = (Tree) Unmodifiable.of(decoded);
        assertEquals(tree(1).toString(), tree.toString());
        assertEquals(tree(1), tree);
        assertSame(decoded.leaves().getFirst(), tree.leaves().getFirst());
        for (Tree each : List.of(tree, tree.children().iterator().next())) {
            for (Collection<?> part : List.of(
                    each.leaves(),
                    each.groups().orElseThrow(),
                    each.groups().orElseThrow().getFirst(),
                    each.index().entrySet(),
                    each.index().get("a").keySet(),
                    each.index().get("a").get("b"),
                    each.children())) {
                assertThrows(UnsupportedOperationException.class, part::clear);
            }
        }
    }
}
