package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.Services;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The folders of stopped members of one cluster, opened for reading. No node can start with them meanwhile.
public final class StoppedMembers implements AutoCloseable {
    private final SequencedMap<Path, MemberFolder> folders = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    private record Copy(Path folder, GroupReplica replica, ConsensusEngine.Replayed replayed) {}

    private StoppedMembers() {}

    public static StoppedMembers open(List<Path> paths) {
        StoppedMembers members = new StoppedMembers();
        try {
            paths.stream()
                    .map(path -> path.toAbsolutePath().normalize())
                    .distinct()
                    .forEach(path -> members.folders.put(path, MemberFolder.openForReading(path)));
            if (members.bootstraps().map(BootstrapConfig::id).distinct().count() != 1) {
                throw new IllegalStateException(
                        "HYP-COORD-012 " + paths + " must be folders of members of one cluster");
            }
            return members;
        } catch (RuntimeException e) {
            members.close();
            throw e;
        }
    }

    private Stream<BootstrapConfig> bootstraps() {
        return folders.values().stream().flatMap(folder -> folder.content().bootstrap().stream());
    }

    public int groups() {
        return bootstraps().findAny().orElseThrow().groups().size();
    }

    /// The registers of a group by space, without those that end with a TTL or a lock. As in an election, the copy with
    /// the latest term and then the longest log counts.
    public Map<String, List<Result.Cell>> registersOf(int group) {
        List<String> unreadable = new ArrayList<>();
        Optional<Copy> best = folders.keySet().stream()
                .flatMap(folder -> replay(folder, group, unreadable).stream())
                .filter(copy -> copy.replayed().index() >= 0)
                .max(Comparator.comparingLong((Copy copy) -> copy.replayed().term())
                        .thenComparingLong(copy -> copy.replayed().index()));
        problems.addAll(unreadable);
        if (best.isEmpty()) {
            problems.add("the spaces of group " + group + " are missing; add the folder of a member that has it");
            return new TreeMap<>();
        }
        Copy copy = best.get();
        copy.replayed()
                .damage()
                .ifPresent(damage -> problems.add(
                        "group " + group + " lacks its latest writes, because in " + copy.folder() + " " + damage));
        Map<String, List<Result.Cell>> spaces = new TreeMap<>();
        copy.replica()
                .sizes()
                .forEach(size -> spaces.put(
                        size.space(),
                        ((Result.Values) copy.replica().evaluate(new Query.Lasting(size.space()))).cells()));
        return spaces;
    }

    private Optional<Copy> replay(Path folder, int group, List<String> unreadable) {
        Path files = Objects.requireNonNull(folders.get(folder)).engineFolder().orElseThrow();
        for (ConsensusEngine.Provider engine : Services.load(ConsensusEngine.Provider.class)) {
            GroupReplica replica = new GroupReplica(Replicas.FIRST_REVISION);
            try {
                Optional<ConsensusEngine.Replayed> replayed = engine.replay(files, Integer.toString(group), replica);
                if (replayed.isPresent()) {
                    return Optional.of(new Copy(folder, replica, replayed.get()));
                }
            } catch (IOException | WireException e) {
                unreadable.add("group " + group + " in " + folder + " cannot be read: " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    /// A sentence for each group that was asked for and may be incomplete.
    public List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        folders.values().forEach(MemberFolder::close);
    }
}
