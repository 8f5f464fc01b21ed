package dev.hypha.codec;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.Vector;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.Test;

/// Components that Fory by itself changes or refuses.
@SuppressWarnings({"ArrayRecordComponent", "JdkObsolete"}) // applications have such values
class RecordComponentsTest {
    record Query(String sql, Object... values) {}

    public record Point(double... coordinates) {}

    record Table(Collection<List<String>> lists, Collection<Map<String, String>> maps) {}

    record Plan(Map<DayOfWeek, byte[]> days) {}

    private static final AllPaths PATHS = new AllPaths(List.of(Query.class, Point.class, Table.class, Plan.class));

    @Test
    void varargsArriveAsTheyWere() {
        PATHS.assertArrives(new Query("insert", 17, "tea"));
        PATHS.assertArrives(new Query("none"));
        PATHS.assertArrives(new Query("null", (Object[]) null));
        PATHS.assertArrives(new Query("nested", (Object) new Object[] {17}));
        PATHS.assertArrives(new ArrayList<>(Collections.nCopies(100, new Point(1, 2))));
    }

    @Test
    void everyCollectionMayHaveOnlyNullsForItsListsAndMaps() {
        RecordComponentsTest.<List<String>>collectionsOf(null)
                .forEach(each -> PATHS.assertArrives(new Table(each, null)));
        RecordComponentsTest.<Map<String, String>>collectionsOf(null)
                .forEach(each -> PATHS.assertArrives(new Table(null, each)));
    }

    @Test
    void everyCollectionIsTheSameWithAndWithoutGeneratedCode() {
        collectionsOf(List.of("tea")).forEach(each -> PATHS.assertArrives(new Table(each, List.of())));
    }

    @Test
    void everyMapMayHaveNullForAnArray() {
        Map<DayOfWeek, byte[]> days = Collections.singletonMap(DayOfWeek.FRIDAY, null);
        List.of(
                        days,
                        new HashMap<>(days),
                        new LinkedHashMap<>(days),
                        new TreeMap<>(days),
                        new EnumMap<>(days),
                        Collections.unmodifiableMap(new HashMap<>(days)))
                .forEach(each -> PATHS.assertArrives(new Plan(each)));
    }

    @SuppressWarnings("unchecked") // an array of the elements
    private static <T> List<Collection<T>> collectionsOf(T element) {
        List<T> two = (List<T>) Arrays.asList(new Object[] {element, element});
        Set<T> fromMap = Collections.newSetFromMap(new HashMap<>());
        fromMap.add(element);
        List<Collection<T>> all = new ArrayList<>(List.of(
                fromMap,
                new HashSet<>(two),
                new LinkedHashSet<>(two),
                new CopyOnWriteArraySet<>(two),
                Collections.singleton(element)));
        for (List<T> each : List.of(
                two,
                two.stream().toList(),
                new ArrayList<>(two),
                new LinkedList<>(two),
                new Vector<>(two),
                new CopyOnWriteArrayList<>(two),
                Collections.singletonList(element))) {
            all.addAll(List.of(each, each.subList(0, 1), Collections.unmodifiableList(each)));
        }
        return all;
    }
}
