package dev.hypha.blobs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.stream.Stream;

/// What a worker and a client say about a value that the worker cannot get from other workers. Its bytes are a line of
/// UTF-8 with the version, the kind, the key and the text, which spaces separate.
///
/// @param text the reason of a failure; otherwise empty
record DeliveryMessage(Kind kind, String key, String text) {
    private static final String VERSION = "1";

    enum Kind {
        /// The worker asks for the value, and repeats that until it has it.
        WANTED,
        /// The client is at work.
        COMING,
        /// The client has given up.
        FAILED
    }

    byte[] bytes() {
        return String.join(" ", VERSION, kind.name(), key, text).getBytes(UTF_8);
    }

    /// Empty for a message of another version or kind.
    static Optional<DeliveryMessage> of(byte[] bytes) {
        String[] fields = new String(bytes, UTF_8).split(" ", 4);
        return Stream.of(Kind.values())
                .filter(kind -> fields.length == 4 && fields[0].equals(VERSION) && fields[1].equals(kind.name()))
                .findAny()
                .map(kind -> new DeliveryMessage(kind, fields[2], fields[3]));
    }
}
