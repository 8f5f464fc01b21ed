package dev.hypha.coordination.internal.state;

import dev.hypha.coordination.CoordinationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The results of the commands that senders may repeat. They are part of the replicated state, so a repetition is
/// recognized after a change of the leader, a snapshot or a restart.
public final class Sessions {
    /// Much longer than the longest timeout, after which a sender stops repeating.
    static final long KEPT_MILLIS = Duration.ofHours(1).toMillis();

    /// The least recently used first.
    private final SequencedMap<Long, Session> sessions = new LinkedHashMap<>();

    public record Image(long session, long usedAt, long lowest, Map<Long, Result> results) {}

    private record Session(long usedAt, long lowest, NavigableMap<Long, Result> results) {}

    Sessions(List<Image> images) {
        images.forEach(each ->
                sessions.put(each.session(), new Session(each.usedAt(), each.lowest(), new TreeMap<>(each.results()))));
    }

    List<Image> image() {
        List<Image> images = new ArrayList<>();
        sessions.forEach(
                (id, each) -> images.add(new Image(id, each.usedAt(), each.lowest(), new TreeMap<>(each.results()))));
        return images;
    }

    /// Runs a command, unless it has run before or its sender has stopped waiting for it.
    Result once(Entry.Origin origin, long now, Supplier<Result> command) {
        @Nullable Session before = sessions.remove(origin.session());
        Session session = before == null
                ? new Session(now, origin.lowest(), new TreeMap<>())
                : new Session(now, Math.max(before.lowest(), origin.lowest()), before.results());
        sessions.put(origin.session(), session);
        while (sessions.sequencedValues().getFirst().usedAt() < now - KEPT_MILLIS) {
            sessions.pollFirstEntry();
        }
        session.results().headMap(session.lowest()).clear();
        // Its result is forgotten if it has run, so running it now could run it twice.
        if (origin.sequence() < session.lowest()) {
            return new Result.Refused(
                    CoordinationException.Kind.UNAVAILABLE, "the command arrived after its sender had stopped waiting");
        }
        return session.results().computeIfAbsent(origin.sequence(), _ -> command.get());
    }
}
