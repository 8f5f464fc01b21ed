package dev.hypha.stream;

import java.time.Instant;

/// The event of most tests.
@Event
public record View(String page, long user, Instant at) {
    public static View of(String page, long user, long second) {
        return new View(page, user, Instant.ofEpochSecond(second));
    }
}
