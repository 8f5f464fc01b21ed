package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.json.Json;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.LockTable;
import dev.hypha.coordination.internal.state.RegisterTable;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The registers: a [RegisterTable] whose changes go through to the cells, with each member's share of the bytes.
final class RegisterStore {
    /// Every member keeps all registers in memory, so no member may fill it.
    private static final long MEMBER_BYTES_MAX = 64 << 20;

    private static final int CELL_BYTES = 300;
    private static final String OWNED = "h/";
    private static final String REVISION = "revision";

    final RegisterTable table;
    private final String ledger;
    private final ChangedCells changes;
    private final Timers timers;
    private final Map<String, Charge> charges = new HashMap<>();
    private final Map<String, Long> bytesOfMember = new HashMap<>();
    private final Map<String, Long> tokenOfCell = new HashMap<>();
    private final Map<Long, NavigableSet<String>> cellsOfToken = new HashMap<>();

    private record Charge(String author, long bytes) {}

    RegisterStore(String ledger, StoredCells stored, ChangedCells changes, Timers timers) {
        this.ledger = ledger;
        this.changes = changes;
        this.timers = timers;
        Map<String, List<Result.Cell>> found = new HashMap<>();
        stored.below(RegisterCell.PREFIX, (name, bytes) -> {
            RegisterCell cell = RegisterCell.parse(bytes);
            int slash = name.indexOf('/');
            found.computeIfAbsent(name.substring(0, slash), _ -> new ArrayList<>())
                    .add(new Result.Cell(name.substring(slash + 1), Optional.of(cell.json()), cell.revision()));
            charge(RegisterCell.PREFIX + name, cell);
        });
        long revision = stored.number(REVISION);
        Map<String, Result.Values> spaces = new HashMap<>();
        found.forEach((space, cells) -> spaces.put(space, new Result.Values(revision, cells)));
        table = new RegisterTable(new RegisterTable.Image(revision, revision, spaces));
        stored.below(OWNED, (cell, token) -> link(cell, StoredCells.numberOf(token)));
    }

    Optional<Result.Cell> get(String space, String key) {
        return ((Result.Values) table.get(space, key)).cells().stream().findAny();
    }

    /// Makes writes whose rights have been checked, and returns the revision of the last one.
    long commit(String author, List<Write> writes, LockTable locks) {
        checkQuota(author, writes);
        if (table.commit(new Command.Transaction(writes), locks) instanceof Result.Refused(var kind, String why)) {
            throw Refusal.of(kind, why);
        }
        long revision = table.revision() - writes.size();
        for (Write each : writes) {
            stored(each.space(), new Result.Cell(each.key(), each.json(), ++revision), author);
        }
        return revision;
    }

    private void checkQuota(String author, List<Write> writes) {
        long growth = 0;
        Set<String> replaced = new HashSet<>();
        for (Write each : writes) {
            String cell = RegisterCell.key(each.space(), each.key());
            growth += each.json().map(json -> bytesOf(cell, json)).orElse(0L);
            @Nullable Charge before = charges.get(cell);
            if (replaced.add(cell) && before != null && before.author.equals(author)) {
                growth -= before.bytes;
            }
        }
        if (growth > 0 && bytesOfMember.getOrDefault(author, 0L) + growth > MEMBER_BYTES_MAX) {
            throw Refusal.overQuota("the registers that " + author + " has written have reached 64 MB; delete some");
        }
    }

    /// Writes a register of the space `ledger`.
    void putSystem(String key, String json) {
        table.put(RegisterCell.SYSTEM, key, json);
        stored(RegisterCell.SYSTEM, new Result.Cell(key, Optional.of(json), table.revision()), RegisterCell.SYSTEM);
    }

    void putSystem(String key, Record value) {
        putSystem(key, Json.write(value, Json.typeOf(value.getClass()), key));
    }

    <T> List<T> listSystem(String prefix, Class<T> type) {
        return table.range(RegisterCell.SYSTEM, prefix).cells().stream()
                .map(cell -> Json.read(cell.json().orElseThrow(), type, cell.key()))
                .toList();
    }

    <T> Optional<T> getSystem(String key, Class<T> type) {
        return get(RegisterCell.SYSTEM, key).flatMap(Result.Cell::json).map(json -> Json.read(json, type, key));
    }

    void delete(String space, String key) {
        table.delete(space, key);
        stored(space, new Result.Cell(key, Optional.empty(), table.revision()), RegisterCell.SYSTEM);
    }

    void deleteCell(String cell) {
        int slash = cell.indexOf('/', RegisterCell.PREFIX.length());
        delete(cell.substring(RegisterCell.PREFIX.length(), slash), cell.substring(slash + 1));
    }

    private void stored(String space, Result.Cell written, String author) {
        String cell = RegisterCell.key(space, written.key());
        timers.stop(cell);
        unlink(cell);
        @Nullable Charge before = charges.remove(cell);
        if (before != null) {
            bytesOfMember.merge(before.author, -before.bytes, Long::sum);
        }
        if (written.json().isPresent()) {
            RegisterCell value = new RegisterCell(
                    ledger, written.revision(), author, written.json().get());
            charge(cell, value);
            changes.put(cell, value::bytes);
        } else {
            changes.remove(cell);
        }
        changes.putNumber(REVISION, table.revision());
    }

    private void charge(String cell, RegisterCell value) {
        Charge charge = new Charge(value.author(), bytesOf(cell, value.json()));
        charges.put(cell, charge);
        bytesOfMember.merge(charge.author, charge.bytes, Long::sum);
    }

    private static long bytesOf(String cell, String json) {
        return CELL_BYTES + (long) Spaces.bytes(cell) + Spaces.bytes(json);
    }

    /// Lets a register end with a hold.
    void own(String cell, long token) {
        link(cell, token);
        changes.putNumber(OWNED + cell, token);
    }

    private void link(String cell, long token) {
        tokenOfCell.put(cell, token);
        cellsOfToken.computeIfAbsent(token, _ -> new TreeSet<>()).add(cell);
    }

    private void unlink(String cell) {
        @Nullable Long token = tokenOfCell.remove(cell);
        if (token != null) {
            cellsOfToken.getOrDefault(token, new TreeSet<>()).remove(cell);
            changes.remove(OWNED + cell);
        }
    }

    void holdEnded(long token) {
        @Nullable NavigableSet<String> owned = cellsOfToken.remove(token);
        if (owned != null) {
            owned.forEach(this::deleteCell);
        }
    }
}
