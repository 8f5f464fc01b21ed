package dev.hypha.samples.stream;

import dev.hypha.stream.Event;
import java.time.Instant;

/// A user has opened a page.
@Event
record View(String page, long user, Instant at) {}
