package dev.hypha.coordination.internal.state;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException.Kind;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Result.Cell;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The registers of a group, and their recent changes. The changes serve watches and are not part of snapshots.
public final class RegisterTable {
    /// A space must fit into one message, and the limit is part of the stored format: all replicas must refuse the
    /// same writes.
    public static final long SPACE_BYTES_MAX = 48 << 20;

    static final long HISTORY_BYTES_MAX = 1 << 20;

    /// An estimate of the memory that a register takes besides its texts.
    private static final int CELL_BYTES = 100;

    /// A watch gets an empty answer after this many changes of other keys, so that it need not search them again.
    private static final int SKIPPED_MAX = 64;

    /// Each has had two changes, so the history does not reach back to older ones. Replicas must agree on the number.
    static final int EMPTY_SPACES_KEPT = 6_000;

    private final Map<String, Space> spaces = new TreeMap<>();

    /// The space of each remembered change, oldest first.
    private final Queue<Space> history = new ArrayDeque<>();

    private final Lifetimes lifetimes;
    private final SkippedRevisions skippedRevisions;
    private final Consumer<String> changed;

    /// A space that is not in the table has not changed after this revision.
    private long firstRevision;

    private int spacesWithCells;
    private long revision;
    private long historyBytes;

    public record Image(long firstRevision, long revision, Map<String, Result.Values> spaces) {}

    private static final class Space {
        final String name;
        final NavigableMap<String, Cell> cells = new TreeMap<>();
        final Deque<Cell> changes = new ArrayDeque<>();
        long bytes;
        long changedAt;

        /// `changes` has everything after this revision.
        long knownAfter;

        Space(String name, long revision) {
            this.name = name;
            changedAt = revision;
            knownAfter = revision;
        }
    }

    /// Creates a table that reports the space of each change.
    RegisterTable(Image image, Lifetimes lifetimes, SkippedRevisions skippedRevisions, Consumer<String> changed) {
        this.lifetimes = lifetimes;
        this.skippedRevisions = skippedRevisions;
        this.changed = changed;
        firstRevision = image.firstRevision();
        revision = image.revision();
        image.spaces().forEach((name, values) -> {
            Space space = new Space(name, values.revision());
            for (Cell cell : values.cells()) {
                space.cells.put(cell.key(), cell);
                space.bytes += bytes(cell);
            }
            spaces.put(name, space);
            spacesWithCells += space.cells.isEmpty() ? 0 : 1;
        });
    }

    /// Creates a table whose owner ends registers and stores changes by itself, as a ledger does.
    public RegisterTable(Image image) {
        this(image, new Lifetimes(List.of()), new SkippedRevisions(List.of()), _ -> {});
    }

    /// The revision of the last write.
    public long revision() {
        return revision;
    }

    /// Writes a register of the table's owner, to which no limit applies.
    public void put(String name, String key, String json) {
        store(spaces.computeIfAbsent(name, this::space), new Cell(key, Optional.of(json), ++revision));
    }

    Image image() {
        Map<String, Result.Values> all = new TreeMap<>();
        spaces.forEach(
                (name, space) -> all.put(name, new Result.Values(space.changedAt, List.copyOf(space.cells.values()))));
        return new Image(firstRevision, revision, all);
    }

    public Result commit(Command.Transaction transaction, LockTable locks) {
        Space space = space(transaction.space());
        long growth = 0;
        Result.@Nullable Refused conflict = null;
        for (Write write : transaction.writes()) {
            @Nullable Cell before = space.cells.get(write.key());
            for (Condition each : write.condition().parts()) {
                if (each instanceof Condition.Held held && !locks.isHeld(held.lock(), held.token())) {
                    return notHeld(write.key(), held);
                }
                conflict = conflict != null ? conflict : conflict(write.key(), each, before);
            }
            if (space.bytes > SPACE_BYTES_MAX / 2) { // below that, no transaction can reach the limit
                growth += (write.json().isEmpty() ? 0 : bytes(write.key(), write.json())) - bytes(before);
            }
        }
        if (conflict != null) {
            return conflict;
        }
        if (growth > 0 && space.bytes + growth > SPACE_BYTES_MAX) {
            return new Result.Refused(
                    Kind.TOO_LARGE,
                    "the space '" + transaction.space()
                            + "' has reached its limit of 48 MB; delete registers, or use several spaces");
        }
        spaces.putIfAbsent(transaction.space(), space);
        transaction.writes().forEach(write -> store(space, new Cell(write.key(), write.json(), ++revision)));
        return new Result.Written(revision);
    }

    static Result notHeld(String key, Condition.Held held) {
        return new Result.Refused(
                Kind.NOT_HELD,
                "the write of '" + key + "' was refused, because the lock '" + held.lock() + "' is not held with token "
                        + held.token() + "; take the lock again, and read again");
    }

    private static Result.@Nullable Refused conflict(String key, Condition condition, @Nullable Cell cell) {
        if (condition instanceof Condition.Absent && cell != null) {
            return new Result.Refused(
                    Kind.CONFLICT, "the register '" + key + "' already exists, with revision " + cell.revision());
        }
        if (condition instanceof Condition.Unchanged(long read) && (cell == null || cell.revision() != read)) {
            return new Result.Refused(
                    Kind.CONFLICT,
                    "the register '" + key + "' "
                            + (cell == null ? "does not exist" : "has revision " + cell.revision())
                            + ", but the write expects revision " + read + "; read it again");
        }
        return null;
    }

    public void delete(String space, String key) {
        store(space(space), new Cell(key, Optional.empty(), ++revision));
    }

    Result deleteAll(String space, String prefix) {
        List<Cell> cells = range(space, prefix).cells();
        cells.forEach(cell -> delete(space, cell.key()));
        return new Result.Removed(cells.size());
    }

    void advance(long floor) {
        if (floor > revision) {
            skippedRevisions.add(new SkippedRevisions.Gap(revision, floor));
            revision = floor;
        }
    }

    boolean hasManyEmptySpaces() {
        return spaces.size() - spacesWithCells > 2 * EMPTY_SPACES_KEPT;
    }

    /// Keeps those that have changed last. A watch that has missed the end of another one gets a reset.
    void dropEmptySpaces() {
        List<Space> old = spaces.values().stream()
                .filter(space -> space.cells.isEmpty())
                .sorted(Comparator.comparingLong(space -> -space.changedAt))
                .skip(EMPTY_SPACES_KEPT)
                .toList();
        for (Space space : old) {
            spaces.remove(space.name);
            firstRevision = Math.max(firstRevision, space.changedAt);
        }
    }

    private void store(Space space, Cell cell) {
        if (cell.json().isPresent()) {
            spacesWithCells += space.cells.isEmpty() ? 1 : 0;
            space.bytes += bytes(cell) - bytes(space.cells.put(cell.key(), cell));
        } else if (space.cells.containsKey(cell.key())) {
            space.bytes -= bytes(space.cells.remove(cell.key()));
            spacesWithCells -= space.cells.isEmpty() ? 1 : 0;
        } else {
            return;
        }
        space.changedAt = cell.revision();
        lifetimes.remove(space.name, cell.key());
        changed.accept(space.name);
        space.changes.add(cell);
        history.add(space);
        for (historyBytes += weight(cell); historyBytes > HISTORY_BYTES_MAX; ) {
            Space oldest = history.remove();
            Cell forgotten = oldest.changes.remove();
            oldest.knownAfter = forgotten.revision();
            historyBytes -= weight(forgotten);
        }
    }

    /// The history needs no exact size.
    private static long weight(Cell cell) {
        return CELL_BYTES + (long) cell.key().length() + cell.json().orElse("").length();
    }

    public Result get(String space, String key) {
        @Nullable Cell cell = space(space).cells.get(key);
        return new Result.Values(revision, cell == null ? List.of() : List.of(cell));
    }

    public Result.Values range(String space, String prefix) {
        List<Cell> cells = new ArrayList<>();
        for (Cell cell : space(space).cells.tailMap(prefix).values()) {
            if (!cell.key().startsWith(prefix)) {
                break;
            }
            cells.add(cell);
        }
        return new Result.Values(revision, cells);
    }

    Result lasting(String space) {
        return new Result.Values(
                revision,
                space(space).cells.values().stream()
                        .filter(cell -> !lifetimes.ends(space, cell.key()))
                        .toList());
    }

    public Result usage() {
        return new Result.Usages(spaces.values().stream()
                .filter(space -> !space.cells.isEmpty())
                .map(space -> new Result.Size(space.name, space.cells.size(), space.bytes))
                .toList());
    }

    public Result changes(Query.ChangesAfter query) {
        Space space = space(query.space());
        if (query.revision() < space.knownAfter || skippedRevisions.contains(query.revision())) {
            return range(query.space(), query.prefix());
        }
        List<Cell> found = new ArrayList<>();
        int skipped = 0;
        for (Cell cell : space.changes.reversed()) {
            if (cell.revision() <= query.revision()) {
                break;
            } else if (cell.key().startsWith(query.prefix())) {
                found.add(cell);
            } else {
                skipped++;
            }
        }
        // An idle watch is also moved past skipped revisions, of which only the latest are remembered exactly.
        // And that of an empty space is kept ahead of the spaces that are dropped.
        boolean fallsBehind = space.cells.isEmpty() && revision - query.revision() > EMPTY_SPACES_KEPT / 4;
        return found.isEmpty() && skipped < SKIPPED_MAX && !fallsBehind && !skippedRevisions.anyAfter(query.revision())
                ? Result.NOT_YET
                : new Result.Changes(revision, found.reversed());
    }

    private Space space(String name) {
        @Nullable Space space = spaces.get(name);
        return space != null ? space : new Space(name, firstRevision);
    }

    private static long bytes(@Nullable Cell cell) {
        return cell == null ? 0 : bytes(cell.key(), cell.json());
    }

    private static long bytes(String key, Optional<String> json) {
        return CELL_BYTES + (long) Spaces.bytes(key) + Spaces.bytes(json.orElse(""));
    }
}
