package dev.hypha.testkit.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegisterHistoryTest {

    /// Each operation is `kind value [value] called returned`.
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            read during a write sees the old value | true  | w 1 0 9; r 0 1 2; r 1 3 4
            concurrent writes in either order      | true  | w 1 0 5; w 2 1 6; r 1 7 8
            unanswered write takes effect late     | true  | w 1 0 ?; r 0 1 2; w 2 3 4; r 1 5 6
            unanswered swap never takes effect     | true  | s 7 1 0 ?; r 0 1 2
            one of two swaps wins                  | true  | s 0 1 0 5; n 0 1 4
            stale read                             | false | w 1 0 1; w 2 2 3; r 1 4 5
            lost write                             | false | w 1 0 1; r 0 2 3
            read from the future                   | false | r 1 0 1; w 1 2 3
            value goes back during a write         | false | w 1 0 9; r 1 1 2; r 0 3 4
            both swaps win                         | false | s 0 1 0 5; s 0 2 1 6
            swap refused without a reason          | false | w 1 0 1; n 1 2 3
            unanswered write takes effect twice    | false | w 1 0 ?; r 1 1 2; w 2 3 4; r 1 5 6
            readers disagree on the order          | false | w 1 0 9; w 2 0 9; r 1 1 2; r 2 3 4; r 1 5 6
            """)
    void judgesKnownHistories(String name, boolean linearizable, String operations) {
        RegisterHistory history = new RegisterHistory();
        for (String each : operations.split("; ", -1)) {
            long[] n = Stream.of(each.substring(2).split(" "))
                    .mapToLong(text -> text.equals("?") ? RegisterHistory.UNKNOWN : Long.parseLong(text))
                    .toArray();
            history.add(
                    switch (each.charAt(0)) {
                        case 'w' -> new RegisterHistory.Wrote(n[0]);
                        case 'r' -> new RegisterHistory.Got(n[0]);
                        case 's' -> new RegisterHistory.Swapped(n[0], n[1]);
                        default -> new RegisterHistory.NotSwapped(n[0]);
                    },
                    n[n.length - 2],
                    n[n.length - 1]);
        }
        assertEquals(linearizable, history.violation().isEmpty(), name);
    }

    @Test
    void findsOneStaleReadAmongManyOverlappingOperations() {
        Random random = new Random(1);
        RegisterHistory history = new RegisterHistory();
        for (long i = 2; i < 1000; i++) {
            history.add(
                    i % 2 == 0 ? new RegisterHistory.Wrote(i) : new RegisterHistory.Got(i - 1),
                    10 * i - random.nextInt(40),
                    10 * i + random.nextInt(40));
        }
        assertEquals(Optional.empty(), history.violation());
        history.add(new RegisterHistory.Got(780), 8000, 8001);
        assertTrue(history.violation().orElseThrow().contains("Got[value=780]"));
    }
}
