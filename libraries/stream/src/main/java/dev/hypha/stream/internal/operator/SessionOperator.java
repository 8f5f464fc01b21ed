package dev.hypha.stream.internal.operator;

import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.Window;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Bytes;
import dev.hypha.stream.internal.data.KeyBytes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Aggregates sessions. Workers send parts of them, and the owner of a key merges those that overlap.
final class SessionOperator extends KeyedOperator implements RecentSessions.Store {
    private record Session(long start, long end, ByteBuffer accumulator) {
        static byte[] write(long start, long end, ByteWriter accumulator) {
            return new ByteWriter().number(start).number(end).drain(accumulator).take();
        }

        static Session read(ByteReader in) {
            return new Session(in.number(), in.number(), ByteBuffer.wrap(in.block()));
        }
    }

    /// The bounds of a stored session.
    private record Span(long start, long end) {}

    private static final Logger LOG = LoggerFactory.getLogger(SessionOperator.class);
    private static final int LATEST_MAX = Thresholds.of(1 << 16, 2);

    private final Aggregation aggregation;
    private final long gap;
    private final Cells cells;
    private final Timers timers;
    private final SessionParts parts;
    private final RecentSessions recent;
    private final ByteWriter scratch = new ByteWriter();
    /// The latest session of the most recent keys. Each extension of a session leaves a deleted entry, and a search in
    /// RocksDB would pass them all.
    private final SequencedMap<KeyBytes, Span> latest = new LinkedHashMap<>();

    /// Whether results are left for the next round, which then has no mail although the job is not at rest.
    private boolean isFiring;

    private boolean hasWarned;

    SessionOperator(StepContext context, Aggregation aggregation, Windowing.Sessions sessions) {
        super(context);
        this.aggregation = aggregation;
        this.gap = sessions.gap();
        this.cells = aggregation.cells().get();
        this.timers = new Timers(context);
        this.parts = new SessionParts(context, aggregation, sessions);
        this.recent = new RecentSessions(aggregation.cells().get(), this);
    }

    @Override
    public void accept(Batch batch) {
        parts.add(batch, eventTime(), sample);
    }

    @Override
    public void flush(long time) {
        parts.flush();
    }

    @Override
    public void receive(List<ByteReader> mail) {
        if (!isFiring && mail.stream().noneMatch(ByteReader::hasMore)) {
            recent.settle(); // so that a job at rest knows exactly when its next result is due
        }
        for (ByteReader in : mail) {
            while (in.hasMore()) {
                byte[] key = in.block();
                long start = in.number();
                long end = in.number();
                try {
                    if (end == start) {
                        joinOpenSession(key, start, in.block(), in.block());
                    } else {
                        recent.add(key, start, end, in);
                    }
                } catch (LongCells.Overflow e) {
                    throw overflow(key, start);
                }
            }
        }
    }

    private void joinOpenSession(byte[] key, long time, byte[] event, byte[] accumulator) {
        boolean unusedAny = recent.storeBeginningBefore(key, Long.MAX_VALUE);
        if (firstEndingAfter(key, time)
                .filter(session -> session.start <= time && session.end > eventTime())
                .isPresent()) {
            add(key, time, time + gap, accumulator);
            if (!hasWarned && (aggregation.keptEvents().isPresent() || aggregation.failsOnLate())) {
                hasWarned = true;
                LOG.warn(
                        "an event of {} is behind event time, but lies in an open session of the {}, and counts there; to treat such events as late, use Windows.strictSessions",
                        Instant.ofEpochMilli(time),
                        context.label());
            }
        } else {
            Object kept = aggregation
                    .keptEvents()
                    .map(codec -> codec.read(new ByteReader(event)))
                    .orElse(event);
            aggregation.late(kept, time, Window.of(time, time + gap), eventTime(), context);
        }
    }

    @Override
    public void beforeCheckpoint() {
        recent.beforeCheckpoint();
    }

    @Override
    public void includeInCheckpoint(byte[] key, long start, long end, ByteWriter accumulator) {
        context.includeInCheckpoint(stored(key, end), Session.write(start, end, accumulator));
        timers.includeInCheckpoint(end - 1, key);
    }

    @Override
    public boolean overlaps(byte[] key, long start, long end) {
        return firstEndingAfter(key, start).filter(next -> next.start < end).isPresent();
    }

    @Override
    public void add(byte[] key, long start, long end, byte[] accumulator) {
        try {
            begin();
            cells.merge(0, context.reader(accumulator));
            store(key, start, end);
        } catch (LongCells.Overflow e) {
            throw overflow(key, start);
        }
    }

    private StreamException overflow(byte[] key, long time) {
        return Aggregation.overflow(aggregation.key().codec().read(new ByteReader(key)), time, context);
    }

    /// Stores the current accumulator, merged with the stored sessions that it overlaps.
    private void store(byte[] key, long from, long to) {
        long start = from;
        long end = to;
        Span known = latest.remove(new KeyBytes(key));
        boolean isLatest = known != null && from >= known.start;
        // Sessions are stored by their ends, and one that ends at this start does not overlap it.
        Optional<Session> next = isLatest
                ? Optional.ofNullable(known)
                        .filter(span -> span.end > from)
                        .flatMap(span -> context.store().get(stored(key, span.end)))
                        .map(ByteReader::new)
                        .map(Session::read)
                : firstEndingAfter(key, from);
        while (next.isPresent() && next.get().start < end) {
            Session other = next.get();
            start = Math.min(start, other.start);
            end = Math.max(end, other.end);
            merge(other);
            context.store().delete(stored(key, other.end));
            timers.cancel(other.end - 1, key);
            next = isLatest ? Optional.empty() : firstEndingAfter(key, other.end);
        }
        if (next.isEmpty()) {
            latest.put(new KeyBytes(key), new Span(start, end));
            if (latest.size() > LATEST_MAX) {
                latest.pollFirstEntry();
            }
        }
        cells.write(0, scratch);
        context.store().put(stored(key, end), Session.write(start, end, scratch));
        timers.set(end - 1, key);
    }

    private Optional<Session> firstEndingAfter(byte[] key, long time) {
        return context.store()
                .first(stored(key, time + 1), stored(key, Long.MAX_VALUE))
                .map(entry -> Session.read(new ByteReader(entry.getValue())));
    }

    private byte[] stored(byte[] key, long end) {
        return context.key('s')
                .block(key)
                .sortable(end)
                .octet(Partitions.of(key))
                .take();
    }

    private void begin() {
        cells.clear();
        cells.grow(1);
    }

    private void merge(Session session) {
        cells.merge(0, context.reader(Bytes.of(session.accumulator)));
    }

    @Override
    public boolean fire() {
        isFiring = !closeDue();
        return !isFiring;
    }

    private boolean closeDue() {
        recent.endBy(eventTime());
        for (var first = recent.firstEnded(); first.isPresent(); first = recent.firstEnded()) {
            RecentSessions.Recent session = first.get();
            if (!timers.fire(session.end - 1, this::closeStored) || !context.hasRoom()) {
                return false;
            }
            emit(session.key, session.start, session.end, recent.takeResult());
        }
        return timers.fire(eventTime(), this::closeStored);
    }

    private void closeStored(long time, byte[] key, byte[] unusedContent) {
        if (recent.storeBeginningBefore(key, time + 1)) {
            // They may have extended this session, which then has a timer of its own.
            if (context.store().get(stored(key, time + 1)).isPresent()) {
                timers.set(time, key);
            }
            return;
        }
        byte[] stored = stored(key, time + 1);
        Session session =
                Session.read(new ByteReader(context.store().get(stored).orElseThrow()));
        context.store().delete(stored);
        latest.remove(new KeyBytes(key), new Span(session.start, session.end));
        begin();
        merge(session);
        emit(key, session.start, session.end, cells.result(0));
    }

    private void emit(byte[] key, long start, long end, Object result) {
        Object decoded = aggregation.key().codec().read(new ByteReader(key));
        context.emit(aggregation.results().create(decoded, Window.of(start, end), result), end - 1);
    }

    @Override
    public long nextDue() {
        return Math.min(timers.nextDue(), recent.nextDue());
    }
}
