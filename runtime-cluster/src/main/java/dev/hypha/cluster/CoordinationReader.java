package dev.hypha.cluster;

import static dev.hypha.cluster.ConfigKey.COORDINATION_ADVERTISE;
import static dev.hypha.cluster.ConfigKey.COORDINATION_ALGORITHM;
import static dev.hypha.cluster.ConfigKey.COORDINATION_BATCH_SIZE;
import static dev.hypha.cluster.ConfigKey.COORDINATION_CHECK_PERIOD;
import static dev.hypha.cluster.ConfigKey.COORDINATION_ELECTION_TIMEOUT;
import static dev.hypha.cluster.ConfigKey.COORDINATION_EXPECT;
import static dev.hypha.cluster.ConfigKey.COORDINATION_FOLDER;
import static dev.hypha.cluster.ConfigKey.COORDINATION_GROUPS;
import static dev.hypha.cluster.ConfigKey.COORDINATION_LISTEN;
import static dev.hypha.cluster.ConfigKey.COORDINATION_MEMBERS;
import static dev.hypha.cluster.ConfigKey.COORDINATION_PROPOSAL_TIMEOUT;
import static dev.hypha.cluster.ConfigKey.COORDINATION_REPLACE_AFTER;
import static dev.hypha.cluster.ConfigKey.COORDINATION_REPLICAS;
import static dev.hypha.cluster.ConfigKey.COORDINATION_SNAPSHOT_BYTES;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.spi.internal.EngineLibrary;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks the section `coordination`, and returns its values in a normal form, with the defaults filled in.
final class CoordinationReader {
    static final String PREFIX = "coordination.";

    private static final Duration PROPOSAL_TIMEOUT_MAX = Duration.ofMinutes(10);

    private final Settings settings;
    private final ConfigReader reader;
    private final Map<String, String> values = new HashMap<>();

    private CoordinationReader(Settings settings) {
        this.settings = settings;
        this.reader = new ConfigReader(settings);
    }

    /// Reads the section, and notes its problems in the settings.
    static Map<String, String> read(Settings settings) {
        CoordinationReader section = new CoordinationReader(settings);
        section.readAll();
        return section.values;
    }

    /// Reads values whose keys have no prefix, and throws if they have problems.
    static Map<String, String> read(Map<String, String> typed) {
        if (typed.equals(Map.of("algorithm", CoordinationPlaces.IN_PROGRAM))) { // only `hypha run` may say so
            return Map.of(CoordinationPlaces.ALGORITHM, CoordinationPlaces.IN_PROGRAM);
        }
        Settings settings = new Settings();
        typed.forEach(
                (key, value) -> settings.put(PREFIX + key, List.of(Typed.clean(value)), "'" + PREFIX + key + "'"));
        Map<String, String> values = read(settings);
        settings.check();
        return values;
    }

    private void readAll() {
        Duration timeout = reader.duration(COORDINATION_PROPOSAL_TIMEOUT, Duration.ofMillis(100));
        if (timeout.compareTo(PROPOSAL_TIMEOUT_MAX) > 0) {
            refuse(COORDINATION_PROPOSAL_TIMEOUT, "must be at most 10m");
        }
        if (has(COORDINATION_PROPOSAL_TIMEOUT)) {
            put(COORDINATION_PROPOSAL_TIMEOUT, timeout);
        }
        String algorithm =
                reader.optional(COORDINATION_ALGORITHM, "a name", Typed::word).orElse("none");
        if (algorithm.equals("none")) {
            refuseOthers("needs coordination.algorithm; set it to raft", COORDINATION_ALGORITHM);
            return;
        }
        put(COORDINATION_ALGORITHM, algorithm);
        List<String> members =
                reader.list(COORDINATION_MEMBERS, "names of nodes, not addresses", name -> new NodeId(name).name());
        if (Set.copyOf(members).size() < members.size()) {
            refuse(COORDINATION_MEMBERS, "names a node twice: " + members);
        }
        if (!members.isEmpty()) {
            put(COORDINATION_MEMBERS, String.join(",", members));
        }
        if (algorithm.equals("single")) {
            refuseOthers(
                    "has no effect with the algorithm single, which keeps its state in the memory of one node;"
                            + " remove it, or use raft",
                    COORDINATION_MEMBERS);
            if (members.size() > 1) {
                refuse(
                        COORDINATION_MEMBERS,
                        "names " + members.size()
                                + " nodes, but the algorithm single runs on one; name one, or use raft");
            }
        } else {
            Optional<EngineLibrary> engine = ConfigKeys.engine(algorithm);
            readFounders(engine.map(EngineLibrary::needsMembers).orElse(true));
            readReplicated(engine.map(EngineLibrary::needsFolder).orElse(true));
            readEngine(algorithm, engine);
        }
    }

    private void readEngine(String algorithm, Optional<EngineLibrary> engine) {
        List<Settings.Setting> own = settings.ofLibraries(PREFIX + algorithm + ".");
        for (Settings.Setting each : settings.ofLibraries(PREFIX)) {
            if (!own.contains(each)) {
                settings.problem("004", each.place(), "has no effect with the algorithm " + algorithm + "; remove it");
            }
        }
        engine.ifPresent(declared -> values.putAll(SectionReader.read(declared, settings)));
    }

    private void readFounders(boolean needed) {
        if (has(COORDINATION_MEMBERS) && has(COORDINATION_EXPECT)) {
            refuse(COORDINATION_EXPECT, "is for nodes that find each other; remove it, or remove coordination.members");
        } else if (has(COORDINATION_EXPECT)) {
            reader.optional(
                            COORDINATION_EXPECT,
                            "the number of nodes that start the cluster",
                            CoordinationReader::count)
                    .ifPresent(count -> put(COORDINATION_EXPECT, count));
        } else if (!needed && !has(COORDINATION_MEMBERS)) {
            put(COORDINATION_EXPECT, 1);
        } else if (!values.containsKey(COORDINATION_MEMBERS.text())) {
            refuse(
                    COORDINATION_ALGORITHM,
                    "needs coordination.members, the names of the nodes that keep the state,"
                            + " or coordination.expect, their number");
        }
    }

    private void readReplicated(boolean needsFolder) {
        if (needsFolder && !has(COORDINATION_FOLDER)) {
            refuse(COORDINATION_ALGORITHM, "needs coordination.folder, a folder of this node that survives restarts");
        }
        reader.optional(COORDINATION_FOLDER, "the path of a folder", settings::path)
                .ifPresent(folder -> put(COORDINATION_FOLDER, folder));
        for (ConfigKey key : List.of(COORDINATION_LISTEN, COORDINATION_ADVERTISE)) {
            reader.optional(key, "tcp://host:port", CoordinationReader::tcp).ifPresent(endpoint -> put(key, endpoint));
        }
        put(COORDINATION_GROUPS, reader.number(COORDINATION_GROUPS, 1, 256));
        put(COORDINATION_REPLICAS, reader.number(COORDINATION_REPLICAS, 1, 9));
        put(COORDINATION_BATCH_SIZE, reader.number(COORDINATION_BATCH_SIZE, 1, 10_000));
        put(COORDINATION_SNAPSHOT_BYTES, reader.size(COORDINATION_SNAPSHOT_BYTES, 100_000, Integer.MAX_VALUE));
        put(COORDINATION_ELECTION_TIMEOUT, reader.duration(COORDINATION_ELECTION_TIMEOUT, Duration.ofMillis(100)));
        put(COORDINATION_CHECK_PERIOD, reader.duration(COORDINATION_CHECK_PERIOD, Duration.ofSeconds(1)));
        put(COORDINATION_REPLACE_AFTER, reader.duration(COORDINATION_REPLACE_AFTER, Duration.ofSeconds(1)));
    }

    private static int count(String text) {
        int count = Integer.parseInt(text);
        if (count < 0) {
            throw new IllegalArgumentException("negative");
        }
        return count;
    }

    private static Endpoint tcp(String text) {
        if (ConfigReader.endpoint(text.contains("/") ? text : "tcp://" + text) instanceof Endpoint.Tcp tcp) {
            return tcp;
        }
        throw new IllegalArgumentException("not TCP");
    }

    private void refuseOthers(String why, ConfigKey allowed) {
        for (ConfigKey key :
                EnumSet.complementOf(EnumSet.of(COORDINATION_ALGORITHM, COORDINATION_PROPOSAL_TIMEOUT, allowed))) {
            if (key.text().startsWith(PREFIX)) {
                refuse(key, why);
            }
        }
        settings.ofLibraries(PREFIX).forEach(each -> settings.problem("004", each.place(), why));
    }

    /// Notes a problem if the key is set.
    private void refuse(ConfigKey key, String why) {
        Settings.@Nullable Setting setting = settings.get(key);
        if (setting != null) {
            settings.problem("004", setting.place(), why);
        }
    }

    private boolean has(ConfigKey key) {
        return settings.get(key) != null;
    }

    private void put(ConfigKey key, Object value) {
        values.put(key.text(), value.toString());
    }
}
