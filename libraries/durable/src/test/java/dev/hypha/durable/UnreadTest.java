package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A message or a signal that a workflow never reads is named in a warning.
@Timeout(180)
class UnreadTest extends WithWorkers {
    private static String emptyBasket(String... topics) throws InterruptedException {
        Durable own = Durable.current();
        String items = signal("checkout");
        for (int i = 0; !own.closeInbox(); i++) {
            items += own.receive("item " + i, topics[i % topics.length], String.class, ZERO)
                    .orElse("");
        }
        return items;
    }

    @Test
    void aLoopThatWouldSpinOnAStrayMessageEndsAndNamesIt() throws Exception {
        try (Warnings log = new Warnings()) {
            start();
            submitParent("basket", () -> emptyBasket("item", "gift"));
            durable.send("basket", "items", "1", "stray");
            durable.send("basket", "gift", "2", "tea");
            durable.signal("basket", "checkout", "");
            assertEquals("tea", join("basket"));
            assertHas(log.text(), "the message '1' of the topic 'items', and receives only [gift, item]. As it never");
            assertTrue(timeline("basket").contains("message items/1 unread"));
            log.await("HYP-DUR-029 the durable call 'basket'");
        }
    }

    @Test
    void aLoopThatWaitsIsWarnedAndCanStillReadTheMessage() throws Exception {
        try (Warnings log = new Warnings()) {
            start();
            submitParent("basket", () -> {
                signal("checkout");
                for (int i = 0; i < 105; i++) {
                    if (durable.closeInbox()) {
                        return "closed at " + i;
                    }
                    durable.receive("item " + i, "item", String.class, Duration.ofMillis(1));
                }
                return durable.receive("last", "late", String.class, ZERO).orElseThrow();
            });
            durable.send("basket", "late", "1", "tea");
            durable.signal("basket", "checkout", "");
            assertEquals("tea", join("basket"));
            assertHas(log.text(), "the message '1' of the topic 'late', and receives only [item]. It cannot close");
        }
    }

    @Test
    void aSignalThatHasHadNoEffectIsReported() throws Exception {
        try (Warnings log = new Warnings()) {
            start();
            submitParent("order", () -> {
                durable.awaitFirst("first", FOR_EVER, Event.signal("a noticed one"));
                return signal("a read one");
            });
            List.of("aproved", "a noticed one", "a read one").forEach(name -> durable.signal("order", name, "yes"));
            log.await("HYP-DUR-029 the durable call 'order' has ended with unread signals: 1, such as 'aproved'");

            durable.submit("later", once("later"), Start.after(FOR_EVER));
            durable.signal("later", "go", true);
            RepliesTest.tidy(database);
            durable.cancel("later");
            advance(ZERO);
            log.await("HYP-DUR-029 the durable call 'later' has ended with unread signals: 1, such as 'go'");
        }
    }
}
