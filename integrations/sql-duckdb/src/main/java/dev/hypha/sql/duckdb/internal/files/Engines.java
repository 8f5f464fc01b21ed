package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.children.ChildFolders;
import dev.hypha.sql.duckdb.internal.process.Sessions;
import dev.hypha.sql.internal.SqlLibrary;
import dev.hypha.sql.internal.SqlSettings;
import dev.hypha.transport.PeerInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// What a process has for queries: its children, its tables of files, and their folder. Nothing of it exists before the
/// first query. Thread safe.
public final class Engines implements NodeService {
    private final SqlSettings settings;

    /// A query holds its child while it waits for other nodes. With one pool, two nodes could wait for each other.
    private final Sessions forQueries;

    private final Sessions forFragments;
    private final LocalTables tables;
    private final WaitingParts parts;
    private final ChildFolders folder;
    private volatile Optional<KnownHolders> holders = Optional.empty();

    /// Starts the service of each node.
    public static final class Provider implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return SqlLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices services) {
            NodeBridge node = NodeBridge.of(services.runtime());
            Engines engines = new Engines(SqlSettings.of(node.settings()));
            engines.holders = Optional.of(new KnownHolders(node, engines.settings));
            node.metrics().provide(SqlLibrary.QUERIES.name(), () -> engines.sum(Sessions::lent));
            node.metrics().provide(SqlLibrary.PROCESSES.name(), () -> engines.sum(Sessions::processes));
            node.metrics().provide(SqlLibrary.KILLED.name(), () -> engines.sum(Sessions::killed));
            return engines;
        }
    }

    public Engines(SqlSettings settings) {
        this.settings = settings;
        this.folder = new ChildFolders(settings.folder(), "hypha-sql-");
        this.tables = new LocalTables(folder::path);
        this.parts = new WaitingParts(folder::path);
        this.forQueries = new Sessions(settings, folder::path);
        this.forFragments = new Sessions(settings, folder::path);
    }

    /// Returns those of a runtime's node.
    public static Engines of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(SqlLibrary.SECTION, Engines.class);
    }

    private long sum(ToLongFunction<Sessions> number) {
        return number.applyAsLong(forQueries) + number.applyAsLong(forFragments);
    }

    public SqlSettings settings() {
        return settings;
    }

    public Sessions forQueries() {
        return forQueries;
    }

    Sessions forFragments() {
        return forFragments;
    }

    public LocalTables tables() {
        return tables;
    }

    WaitingParts parts() {
        return parts;
    }

    List<NodeId> knownHolders(String table) {
        return holders.map(all -> all.of(table)).orElse(List.of());
    }

    @Override
    public void ready(DistributedRuntime runtime) {
        tellSoon(_ -> true);
    }

    @Override
    public void connectionsChanged(NodeId peer) {
        tellSoon(peer::equals);
    }

    private void tellSoon(Predicate<NodeId> peers) {
        holders.ifPresent(all -> Thread.ofVirtual().name("hypha-sql-tables").start(() -> all.tell(peers)));
    }

    @Override
    public void received(PeerInfo from, byte[] message) {
        holders.ifPresent(all -> all.received(from, message));
    }

    @Override
    public boolean declareGone(NodeId other) {
        return holders.filter(all -> all.forget(other)).isPresent();
    }

    @Override
    public void leave() {
        holders.ifPresent(all -> all.tell(_ -> true));
    }

    @Override
    public void stop() {
        forQueries.close();
        forFragments.close();
        folder.close();
    }
}
