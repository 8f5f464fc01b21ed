package dev.hypha.durable.internal.data;

import static dev.hypha.durable.DurableOperator.Order.FORCE_RETRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.durable.DurableException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SelectionTokenTest {
    /// Users keep tokens in files, so this one must stay readable.
    private static final String TOKEN = "1.force-retry.2.DoKAxYvG0QHKBKEf";

    private static final List<Mark> MARKS =
            List.of(new Mark(7, true, 1_800_000_000_000L), new Mark(300, false, 1_799_999_999_000L));

    @Test
    void aTokenKeepsItsForm() {
        assertEquals(TOKEN, SelectionToken.write(FORCE_RETRY, MARKS));
        assertEquals(MARKS, SelectionToken.read(FORCE_RETRY, TOKEN + "\n"));
    }

    @Test
    void aTokenThatIsCutOffAnywhereIsRefused() {
        for (int length = 0; length < TOKEN.length(); length++) {
            String cut = TOKEN.substring(0, length);
            assertThrows(DurableException.class, () -> SelectionToken.read(FORCE_RETRY, cut), cut);
        }
    }
}
