package dev.hypha.durable.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.data.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The bytes of a question that the [Relay] sends again.
class RepeatedQuestionTest {
    private static final byte[] FIXTURE =
            "A\1\2\3\4\5\6\7\10{\"askers\":[\"hypha:local\"],\"request\":{\"ask\":\"take-over\",\"id\":\"order/17\"}}"
                    .getBytes(UTF_8);

    @Test
    void itIsWrittenAndReadAsBefore() {
        Relay.Question question = new Relay.Question(List.of("hypha:local"), new Request.TakeOver("order/17"));

        assertArrayEquals(FIXTURE, Messages.of(Messages.QUESTION_AGAIN, 0x0102030405060708L, Json.write(question)));
        assertEquals(question, Json.read(Messages.text(FIXTURE), Relay.Question.class));
    }
}
