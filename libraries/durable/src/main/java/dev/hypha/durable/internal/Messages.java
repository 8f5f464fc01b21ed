package dev.hypha.durable.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/// The messages between the services of two nodes. The first byte is the type, and unknown types are ignored.
final class Messages {
    /// The sender's store: when the sender began (8 bytes), and the store's id as text.
    static final byte STORE = 'S';

    /// A call is due in a queue (8 bytes).
    static final byte WAKE_FOR_QUEUE = 'Q';

    /// A limited call is due.
    static final byte WAKE_FOR_LIMITS = 'L';

    /// The store's clock has jumped.
    static final byte WAKE_FOR_TIME = 'T';

    /// Anything else has changed.
    static final byte WAKE = 'W';

    /// Calls that the receiver has submitted have ended (8 bytes each).
    static final byte ENDED = 'E';

    /// A number (8 bytes), and the JSON of a [Relay.Question].
    static final byte QUESTION = '?';

    /// A question that was sent before, with the same number. Releases that would carry it out twice ignore it.
    static final byte QUESTION_AGAIN = 'A';

    /// The number of the question, and the JSON of its answer.
    static final byte ANSWER = '!';

    private Messages() {}

    static byte[] of(byte type, long... numbers) {
        ByteBuffer message =
                ByteBuffer.allocate(1 + numbers.length * Long.BYTES).put(type);
        message.asLongBuffer().put(numbers);
        return message.array();
    }

    static byte[] of(byte type, long number, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + Long.BYTES + bytes.length)
                .put(type)
                .putLong(number)
                .put(bytes)
                .array();
    }

    /// The text that follows the number.
    static String text(byte[] message) {
        return new String(message, 1 + Long.BYTES, message.length - 1 - Long.BYTES, UTF_8);
    }
}
