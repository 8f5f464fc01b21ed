package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the calls of a [CallSearch]. Of its failure, the database only checks that there is one, because the message
/// is made when the row is read.
public final class Searches {
    private static final String JOINED =
            "$calls c LEFT JOIN $queue q ON q.seq = c.seq LEFT JOIN $outcomes o ON o.seq = c.seq";
    private static final String BLOCKED = "(q.state = 'ready' AND q.waiting LIKE '" + Parking.BLOCKED + "%')";
    private static final String TIME = "COALESCE(o.ended, c.submitted)";

    /// As [Position#ofStep].
    private static final String GROUP = """
            CASE WHEN o.seq IS NULL AND q.seq IS NOT NULL THEN CASE WHEN q.failure IS NULL THEN 1 ELSE 0 END
                WHEN o.state IN ('SUCCEEDED', 'CANCELLED') THEN 3 ELSE 2 END""";

    private final Database database;

    /// The place of a step in the order of [CallSearch#stepsOf].
    public record Position(int group, long seq) {
        public static final Position START = new Position(0, 0);

        public static Position ofStep(CallRow step) {
            int group = switch (step.state()) {
                case DELAYED, QUEUED, RUNNING, WAITING -> step.failure().isPresent() ? 0 : 1;
                case FAILED -> 2;
                case SUCCEEDED, CANCELLED -> 3;
            };
            return new Position(group, step.seq());
        }
    }

    /// A part of a statement with its parameters.
    private static final class Clause {
        private final StringBuilder text = new StringBuilder();
        private final List<Object> parameters = new ArrayList<>();

        void add(String more, Object... values) {
            text.append(' ').append(more);
            parameters.addAll(List.of(values));
        }
    }

    Searches(Database database) {
        this.database = database;
    }

    /// The calls with a smaller number than a given one, the newest first.
    public List<CallRow> calls(CallSearch search, long before, int most) {
        Clause seqs = new Clause();
        addCandidates(search, seqs);
        // The subquery runs only for the candidates.
        seqs.add("AND seq < ? AND (SELECT 1 FROM " + JOINED + " WHERE c.seq = candidate.seq", before);
        seqs.add(search.steps() ? "AND COALESCE(c.parent, -1) <> " + DeletedCalls.PARENT : "AND c.parent IS NULL");
        addConditions(search, seqs);
        seqs.add(") = 1 ORDER BY seq DESC LIMIT ?", most);
        return rows(seqs, Comparator.comparingLong(CallRow::seq).reversed());
    }

    /// The steps of a call behind a position.
    public List<CallRow> steps(CallSearch search, long parent, Position after, int most) {
        Clause seqs = new Clause();
        seqs.add("SELECT seq FROM (SELECT c.seq, " + GROUP + " AS part FROM " + JOINED + " WHERE c.parent = ?", parent);
        addConditions(search, seqs);
        seqs.add(") steps WHERE (part, seq) > (?, ?) ORDER BY part, seq LIMIT ?", after.group(), after.seq(), most);
        return rows(
                seqs,
                Comparator.comparing(
                        Position::ofStep,
                        Comparator.comparingInt(Position::group).thenComparingLong(Position::seq)));
    }

    /// Those of some calls that are still stored.
    public List<CallRow> numbered(List<Long> seqs) {
        return database.read(sql -> sql.query(CallRow.SELECT + "c.seq {in}", CallRow::read, Sql.array(seqs)));
    }

    /// One statement, so that each row is read as it was found.
    private List<CallRow> rows(Clause seqs, Comparator<CallRow> order) {
        return database
                .read(sql -> sql.query(
                        CallRow.SELECT + "c.seq {among}" + seqs.text + " {end}",
                        CallRow::read,
                        seqs.parameters.toArray()))
                .stream()
                .sorted(order)
                .toList();
    }

    /// Chooses the table that has the fewest.
    private static void addCandidates(CallSearch search, Clause seqs) {
        Set<CallState> states = search.query().states();
        if (search.blocked()) {
            seqs.add("SELECT seq FROM $queue candidate WHERE " + BLOCKED.replace("q.", "candidate."));
        } else if (states.equals(Set.of(CallState.FAILED)) && !search.steps()) {
            seqs.add("SELECT seq FROM $outcomes candidate WHERE step = 0 AND state = 'FAILED'");
        } else if (!states.isEmpty() && states.stream().allMatch(CallState::hasEnded)) {
            seqs.add("SELECT seq FROM $outcomes candidate WHERE state {in}", names(states));
        } else if (!states.isEmpty() && states.stream().noneMatch(CallState::hasEnded)) {
            String state = CallRow.LIVE_STATE.replace("q.", "candidate.");
            seqs.add("SELECT seq FROM $queue candidate WHERE " + state + " {in}", names(states));
        } else {
            seqs.add("SELECT seq FROM $calls candidate WHERE " + (search.steps() ? "1 = 1" : "parent IS NULL"));
        }
    }

    private static void addConditions(CallSearch search, Clause seqs) {
        CallQuery query = search.query();
        if (!query.states().isEmpty()) {
            seqs.add("AND " + CallRow.STATE + " {in}", names(query.states()));
        }
        query.function().ifPresent(name -> seqs.add("AND c.function_name = ?", name));
        if (!query.idPrefix().isEmpty()) {
            seqs.add("AND substr(c.id, 1, length(?)) = ?", query.idPrefix(), query.idPrefix());
        }
        if (search.since().isPresent() || search.until().isPresent()) {
            seqs.add(
                    "AND " + TIME + " >= ? AND " + TIME + " < ?",
                    millis(search.since(), Long.MIN_VALUE),
                    millis(search.until(), Long.MAX_VALUE));
        }
        if (search.blocked()) {
            seqs.add("AND " + BLOCKED);
        } else if (!search.failure().isEmpty()) {
            seqs.add("AND (COALESCE(o.failure, q.failure) IS NOT NULL OR " + BLOCKED + ")");
        }
    }

    private static Object names(Set<CallState> states) {
        return states.stream().map(CallState::name).toArray(String[]::new);
    }

    private static long millis(Optional<Instant> time, long otherwise) {
        try {
            return time.map(Instant::toEpochMilli).orElse(otherwise);
        } catch (ArithmeticException e) {
            return time.orElseThrow().isAfter(Instant.EPOCH) ? Long.MAX_VALUE : Long.MIN_VALUE;
        }
    }
}
