package dev.hypha.units.console;

import dev.hypha.NodeId;
import dev.hypha.blobs.SharedCopies;
import dev.hypha.blobs.Sharing;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.units.UnitContent;
import dev.hypha.units.UnitCopy;
import dev.hypha.units.UnitListing;
import dev.hypha.units.Units;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The routes that list units and shared values. Changes have none, because the console holds no key.
record UnitRoutes(ClusterRuntime runtime) {
    /// @param missing why workers have not answered, by their names
    record UnitList(
            List<UnitVersion> versions,
            List<String> warnings,
            List<String> workersWithoutUnits,
            Map<String, String> missing) {}

    record UnitVersion(
            String version,
            String kind,
            boolean active,
            Instant deployed,
            long bytes,
            String hash,
            List<String> functions,
            List<UnitOnNode> nodes,
            String owner) {
        static UnitVersion of(List<UnitCopy> copies, Map<String, String> owners) {
            UnitContent content = UnitListing.contentOf(copies);
            return new UnitVersion(
                    copies.getFirst().version(),
                    content.kind(),
                    copies.stream().anyMatch(UnitCopy::active),
                    content.deployed(),
                    content.bytes(),
                    content.hash(),
                    content.functions(),
                    copies.stream()
                            .map(it -> new UnitOnNode(it.node(), it.state(), it.trouble(), it.running(), it.calls()))
                            .toList(),
                    owners.getOrDefault(copies.getFirst().version(), ""));
        }
    }

    record UnitOnNode(NodeId node, String state, String trouble, int running, long calls) {}

    record ValueList(List<ValueCopy> copies, Map<String, String> missing) {}

    record ValueCopy(
            String value,
            boolean file,
            long bytes,
            NodeId node,
            boolean kept,
            String owner,
            Duration remainingSeconds) {}

    Stream<Route> routes() {
        return Stream.of(
                Route.get("/units", "Lists the versions of units, where they are, and their calls.")
                        .answers(UnitList.class, request -> units(request.user())),
                Route.get("/values", "Lists the copies of shared values and files.")
                        .answers(ValueList.class, request -> values(request.user())));
    }

    private UnitList units(User user) throws InterruptedException {
        UnitListing all = Units.of(runtime).list();
        Map<String, String> owners = Units.of(runtime).owners(all);
        boolean seesAll = all.copies().stream().allMatch(each -> user.mayRead(each.node()));
        return new UnitList(
                all.byVersion().stream()
                        .map(copies -> copies.stream()
                                .filter(each -> user.mayRead(each.node()))
                                .toList())
                        .filter(copies -> !copies.isEmpty())
                        .map(copies -> UnitVersion.of(copies, owners))
                        .toList(),
                seesAll ? all.warnings() : List.of(),
                List.copyOf(visible(all.off(), user).keySet()),
                visible(all.missing(), user));
    }

    private ValueList values(User user) throws InterruptedException {
        SharedCopies all = Sharing.of(runtime).list();
        return new ValueList(
                all.copies().stream()
                        .filter(each -> user.mayRead(each.node()))
                        .map(it -> new ValueCopy(
                                it.value(), it.file(), it.bytes(), it.node(), it.kept(), it.owner(), it.remaining()))
                        .toList(),
                visible(all.missing(), user));
    }

    private static Map<String, String> visible(Map<NodeId, String> byNode, User user) {
        Map<String, String> seen = new TreeMap<>();
        byNode.forEach((node, text) -> {
            if (user.mayRead(node)) {
                seen.put(node.name(), text);
            }
        });
        return seen;
    }
}
