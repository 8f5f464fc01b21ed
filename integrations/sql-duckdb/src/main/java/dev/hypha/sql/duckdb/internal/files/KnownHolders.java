package dev.hypha.sql.duckdb.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.internal.SqlLibrary;
import dev.hypha.sql.internal.SqlSettings;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.FileSet;
import dev.hypha.transport.PeerInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Which workers have had files of which tables. Membership forgets a worker that has left, but its rows are missing
/// until it returns, or an operator declares it gone. Thread safe.
final class KnownHolders {
    /// The first word of a message, with its version. Names of tables follow.
    private static final String TABLES = "tables-1";

    private final NodeBridge node;
    private final SqlSettings settings;
    private final Map<NodeId, List<String>> tables = new ConcurrentHashMap<>();

    KnownHolders(NodeBridge node, SqlSettings settings) {
        this.node = node;
        this.settings = settings;
    }

    /// Tells workers of this one's tables. It lists their folders.
    void tell(Predicate<NodeId> chosen) {
        List<NodeId> workers = node.peers().entrySet().stream()
                .filter(each ->
                        chosen.test(each.getKey()) && each.getValue().hello().runsCalls())
                .map(Map.Entry::getKey)
                .toList();
        if (!workers.isEmpty() && !settings.tables().isEmpty()) {
            byte[] message = settings.tables().values().stream()
                    .filter(each -> !settings.sameOnAll().contains(each.name()) && hasFiles(each))
                    .map(each -> " " + each.name())
                    .collect(Collectors.joining("", TABLES, ""))
                    .getBytes(UTF_8);
            workers.forEach(each -> node.send(SqlLibrary.SECTION, each, message));
        }
    }

    private static boolean hasFiles(FileTable table) {
        try {
            return ObjectPath.is(table.path())
                    || (DataFile.exists(table)
                            && !new ChosenFiles(FileSet.of(table.path()), true, _ -> true)
                                    .files()
                                    .isEmpty());
        } catch (IOException | SqlException | IllegalArgumentException e) {
            return true;
        }
    }

    void received(PeerInfo from, byte[] message) {
        List<String> words = List.of(new String(message, UTF_8).split(" ", -1));
        if (from.hello().runsCalls() && words.getFirst().equals(TABLES)) {
            tables.put(from.hello().node(), words.subList(1, words.size()));
            tables.remove(from.hello().node(), List.<String>of());
        }
    }

    boolean forget(NodeId worker) {
        return tables.remove(worker) != null;
    }

    List<NodeId> of(String table) {
        return tables.entrySet().stream()
                .filter(each -> each.getValue().contains(table))
                .map(Map.Entry::getKey)
                .toList();
    }
}
