package dev.hypha.coordination.internal.backup;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.SpaceUsage;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.client.CoordinationView;
import dev.hypha.coordination.internal.server.StoppedMembers;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Makes and restores backups of registers. Locks, and the registers that end with a TTL or a lock, are left out. A
/// failure is an [IllegalStateException] with `HYP-COORD-012`.
public final class Backups {
    /// A restore begins by deleting this key, by which the members know it and record it.
    public static final String MARK = "$restore";

    /// Well below the limit of a commit, so that it also holds for many short registers.
    private static final int BATCH_BYTES = 128 * 1024;

    private static final int WRITE_BYTES = 200;

    private Backups() {}

    /// What was copied.
    ///
    /// @param spaces the number of registers in each space
    /// @param problems a sentence for each part that may be missing
    public record Summary(SortedMap<String, Integer> spaces, List<String> problems) {}

    /// Copies the registers of a running cluster. Each space is copied as it was at one moment.
    public static Summary backUp(Coordination coordination, Path file) throws InterruptedException {
        SortedMap<String, Integer> counts = new TreeMap<>();
        try (BackupFile.Writer writer = new BackupFile.Writer(file)) {
            for (SpaceUsage usage : coordination.spaces()) {
                add(usage.space(), ((CoordinationView) coordination).lasting(usage.space()), writer, counts);
            }
            writer.finish();
        } catch (IOException e) {
            throw cannotWrite(file, e);
        }
        return new Summary(counts, List.of());
    }

    /// Copies the registers in the folders of stopped members, each group from the folder that has most of it.
    public static Summary export(List<Path> folders, Path file) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        try (StoppedMembers members = StoppedMembers.open(folders);
                BackupFile.Writer writer = new BackupFile.Writer(file)) {
            for (int group = 0; group < members.groups(); group++) {
                for (var space : members.registersOf(group).entrySet()) {
                    add(space.getKey(), space.getValue(), writer, counts);
                }
            }
            if (counts.isEmpty() && !members.problems().isEmpty()) {
                throw failure("nothing can be exported: " + String.join("; ", members.problems()));
            }
            writer.finish();
            return new Summary(counts, members.problems());
        } catch (IOException e) {
            throw cannotWrite(file, e);
        }
    }

    private static void add(
            String space, List<Result.Cell> cells, BackupFile.Writer writer, Map<String, Integer> counts)
            throws IOException {
        List<Result.Cell> kept = cells.stream()
                .filter(cell -> !describesMembers(space, cell.key()))
                .toList();
        if (!kept.isEmpty()) {
            writer.add(space, kept);
            counts.put(space, kept.size());
        }
    }

    /// Such registers belong to the cluster that has them.
    private static boolean describesMembers(String space, String key) {
        return space.equals(Spaces.SYSTEM) && key.startsWith(CoordinationView.RETIRED);
    }

    /// Writes the registers of a backup as new writes, in their old order. Nothing is written unless the whole file is
    /// intact.
    ///
    /// @param only the spaces to restore; empty for all
    /// @param replace whether a space that has registers loses them; otherwise it is refused
    public static Summary restore(Coordination coordination, Path file, Set<String> only, boolean replace)
            throws InterruptedException {
        SortedMap<String, List<BackupFile.Register>> spaces;
        try {
            spaces = BackupFile.read(file, space -> only.isEmpty() || only.contains(space));
        } catch (IOException e) {
            throw failure(file + " cannot be restored: "
                    + (e.getClass() == IOException.class ? e.getMessage() : FileTrouble.of(e))
                    + ". Nothing was written");
        }
        List<String> absent = only.stream()
                .filter(space -> !spaces.containsKey(space))
                .sorted()
                .toList();
        if (!absent.isEmpty()) {
            throw failure(
                    file + " has no registers of the spaces " + absent + "; check their names. Nothing was written");
        }
        List<String> used = new ArrayList<>();
        for (String space : replace ? Set.<String>of() : spaces.keySet()) {
            if (!keysOf(coordination, space).isEmpty()) {
                used.add(space);
            }
        }
        if (!used.isEmpty()) {
            throw failure(
                    "the spaces " + used
                            + " have registers; add --replace to delete them, or choose others with --space. Nothing was written");
        }
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (var space : spaces.entrySet()) {
            try {
                restoreSpace(coordination, space.getKey(), space.getValue());
            } catch (CoordinationException e) {
                throw failure("the space '" + space.getKey()
                        + "' may be restored in part; run the command again with --replace: " + e.getMessage());
            }
            counts.put(space.getKey(), space.getValue().size());
        }
        return new Summary(counts, List.of());
    }

    private static List<String> keysOf(Coordination coordination, String space) throws InterruptedException {
        return coordination.registers(space, RawValue.class).list("").all().keySet().stream()
                .filter(key -> !describesMembers(space, key))
                .toList();
    }

    /// Deletes first, so that the old and the new registers never have to fit into the space together.
    private static void restoreSpace(Coordination coordination, String space, List<BackupFile.Register> registers)
            throws InterruptedException {
        List<Write> writes = Stream.concat(
                        Stream.concat(Stream.of(MARK), keysOf(coordination, space).stream())
                                .distinct()
                                .map(key -> new Write(space, key, Optional.empty(), Condition.always())),
                        registers.stream()
                                .map(each ->
                                        new Write(space, each.key(), Optional.of(each.json()), Condition.always())))
                .toList();
        List<Write> batch = new ArrayList<>();
        int bytes = 0;
        for (Write write : writes) {
            int size = WRITE_BYTES
                    + Spaces.bytes(write.key())
                    + Spaces.bytes(write.json().orElse(""));
            if (bytes + size > BATCH_BYTES && !batch.isEmpty()) {
                coordination.commit(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(write);
            bytes += size;
        }
        coordination.commit(batch);
    }

    private static IllegalStateException cannotWrite(Path file, IOException e) {
        return failure(file + " cannot be written: " + FileTrouble.of(e));
    }

    private static IllegalStateException failure(String why) {
        return new IllegalStateException("HYP-COORD-012 " + why);
    }
}
