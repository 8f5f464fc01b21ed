package dev.hypha.bench.files;

import dev.hypha.stream.Event;
import java.time.Instant;

/// A line of an access log. The files have one more field, which no query needs.
///
/// @param page its path
/// @param user who has asked for it
/// @param at when
/// @param millis how long the answer took
@Event
public record View(String page, long user, Instant at, int millis) {}
