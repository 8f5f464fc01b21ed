package dev.hypha.coordination.internal.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LongAnswersTest {
    private static final NodeId READER = new NodeId("reader");

    private final Queue<Message.Page> onTheWay = new ArrayDeque<>();
    private final LongAnswers answers = new LongAnswers((_, page) -> onTheWay.add((Message.Page) page));
    private final OpenRequest request = new OpenRequest(READER, Duration.ofHours(1));
    private final byte[] answer = new byte[3_000_001];

    @Test
    void fewPagesAreOnTheWayAndTogetherTheyAreTheAnswer() {
        new Random(1).nextBytes(answer);
        assertTrue(answers.add(READER, 7, answer));

        while (!onTheWay.isEmpty()) {
            assertTrue(onTheWay.stream().mapToInt(page -> page.bytes().length).sum() <= LongAnswers.BYTES_MIN);
            assertTrue(request.add((Message.Page) Message.CODEC.decode(Message.CODEC.encode(onTheWay.remove()))));
            answers.sendPage(READER, 7);
        }

        assertArrayEquals(answer, request.takeBytes());
    }

    @Test
    void aPageAfterALostOneIsRefusedAndItsAnswerIsForgotten() {
        assertTrue(answers.add(READER, 7, answer));
        onTheWay.remove();
        assertFalse(request.add(onTheWay.remove()));

        onTheWay.clear();
        answers.tick(System.nanoTime() + Duration.ofMinutes(1).toNanos());
        answers.sendPage(READER, 7);
        assertTrue(onTheWay.isEmpty());
    }
}
