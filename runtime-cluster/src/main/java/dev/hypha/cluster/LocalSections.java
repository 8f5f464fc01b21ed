package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.spi.internal.EngineLibrary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides what a local runtime does with the settings that are meant for a cluster, and warns of those that it cannot
/// follow.
final class LocalSections {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredRuntime.class);

    private LocalSections() {}

    /// The settings of coordination for all logical nodes.
    ///
    /// @param inMemory those with which the first node keeps the state
    static Map<String, String> coordination(ClusterConfig config, Map<String, String> inMemory) {
        Map<String, String> section = new HashMap<>(config.observation().forServices());
        section.keySet().removeIf(key -> !key.startsWith(CoordinationReader.PREFIX));
        if (section.containsKey(CoordinationPlaces.WITHOUT_NETWORK)) {
            Optional<String> refusal =
                    refusalOfMembers(section, config.identity().node());
            refusal.ifPresent(LOG::warn);
            refusal.ifPresent(why -> section.put(CoordinationPlaces.REFUSAL, why));
            section.remove(ConfigKey.COORDINATION_EXPECT.text());
            section.put(
                    ConfigKey.COORDINATION_MEMBERS.text(),
                    Objects.requireNonNull(inMemory.get(ConfigKey.COORDINATION_MEMBERS.text())));
            return section;
        }
        if (CoordinationPlaces.isReplicated(section)) {
            LOG.warn(
                    "HYP-COORD-016 in mode local, locks and registers are in the memory of this process, and not in {}:"
                            + " other processes can hold the same locks. Remove the mode, or the section coordination",
                    section.get(CoordinationPlaces.ALGORITHM));
        } else {
            Optional.ofNullable(section.get(ConfigKey.COORDINATION_MEMBERS.text()))
                    .filter(keeper -> !config.identity().node().equals(Optional.of(new NodeId(keeper))))
                    .ifPresent(keeper -> LOG.warn(
                            "HYP-COORD-016 this runtime is local, so its locks and registers are in its own memory, and"
                                    + " not in that of node {}: other processes can hold the same locks. Set listen, and"
                                    + " peers or discovery, on all of them, or remove coordination.members",
                            keeper));
        }
        section.keySet().retainAll(Set.of(ConfigKey.COORDINATION_PROPOSAL_TIMEOUT.text()));
        section.putAll(inMemory);
        return section;
    }

    /// An engine without a store can only run if this process is its only member.
    private static Optional<String> refusalOfMembers(Map<String, String> section, Optional<NodeId> self) {
        String algorithm = Objects.requireNonNull(section.get(CoordinationPlaces.ALGORITHM));
        Optional<String> members = Optional.ofNullable(section.get(ConfigKey.COORDINATION_MEMBERS.text()));
        boolean isAlone = members.isEmpty()
                ? "1".equals(section.get(ConfigKey.COORDINATION_EXPECT.text()))
                : !members.get().contains(",")
                        && (self.isEmpty() || self.map(NodeId::name).equals(members));
        return isAlone
                        || !ConfigKeys.engine(algorithm)
                                .map(EngineLibrary::needsMembers)
                                .orElse(true)
                ? Optional.empty()
                : Optional.of("HYP-COORD-016 coordination by " + algorithm
                        + " has other members, and without a network this process cannot reach them; set listen, and peers"
                        + " or discovery, on all of them. For locks in the memory of one process, set mode: local");
    }

    /// Warns of settings that guard or limit a node, and that have no effect without a network.
    static void warnOfUnused(ClusterConfig config) {
        Map<String, Boolean> isSet = Map.of(
                ConfigKey.CLIENT.text(),
                config.identity().client(),
                ConfigKey.SECURITY_POLICY.text(),
                config.authorization().policy().isPresent(),
                ConfigKey.CLUSTER_SIZE.text(),
                config.fencing().clusterSize() > 1,
                ConfigKey.QUORUM_MEMBERS.text(),
                !config.quorumMembers().isEmpty());
        List<String> unused =
                isSet.keySet().stream().filter(isSet::get).sorted().toList();
        if (!unused.isEmpty()) {
            LOG.warn(
                    "this runtime is local and runs all calls itself, so it does not use {}; to join a cluster, set listen or"
                            + " peers, and no mode",
                    String.join(", ", unused));
        }
    }
}
