package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupPlacementTest {

    private static Set<String> set(String letters) {
        return letters.chars().mapToObj(Character::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    private static GroupPlacement placement(String live, String awaited, String retired) {
        return new GroupPlacement(
                3, set(live).stream().collect(Collectors.toMap(each -> each, _ -> "")), set(awaited), set(retired));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a restart moves nothing             | abd  | c  | '' | '' | ''
            a dead member is replaced first     | abd  | '' | '' | '' | +d-c
            a dead member stays without a spare | ab   | '' | '' | '' | ''
            a retired one is replaced first     | abcd | '' | c  | '' | +d-c
            a broken one leaves and returns     | abc  | '' | '' | c  | -c+c
            no removal costs the majority       | ac   | b  | c  | '' | ''
            the last one stays                  | abc  | '' | abc| '' | -a-b
            """)
    void movesOfTheGroupAbc(String name, String live, String awaited, String retired, String broken, String expected) {
        List<String> members = new ArrayList<>(set("abc"));
        Set<String> unusable = set(broken);
        StringBuilder moves = new StringBuilder();
        while (placement(live, awaited, retired).next(0, members, unusable).orElse(null)
                instanceof GroupPlacement.Move(boolean adds, String member)) {
            moves.append(adds ? '+' : '-').append(member);
            assertTrue(adds ? members.add(member) : members.remove(member));
            unusable.remove(member);
        }
        assertEquals(expected, moves.toString(), name);
    }

    @Test
    void newNodeTakesItsShareAndNothingElseMoves() {
        List<String> gained = new ArrayList<>();
        for (int group = 0; group < 200; group++) {
            List<String> before = placement("abcde", "", "").target(group);
            placement("abcdef", "", "").target(group).stream()
                    .filter(each -> !before.contains(each))
                    .forEach(gained::add);
        }
        assertEquals(Set.of("f"), Set.copyOf(gained));
        assertEquals(100.0, gained.size(), 20.0);
    }

    @Test
    void replicasGoToDifferentZones() {
        GroupPlacement placement =
                new GroupPlacement(3, Map.of("a", "1", "b", "1", "c", "1", "d", "2", "e", "3"), Set.of(), Set.of());
        IntStream.range(0, 20)
                .forEach(group -> assertTrue(placement.target(group).containsAll(set("de"))));
    }
}
