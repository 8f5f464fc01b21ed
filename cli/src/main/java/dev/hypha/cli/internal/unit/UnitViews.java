package dev.hypha.cli.internal.unit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.units.UnitContent;
import dev.hypha.units.UnitCopy;
import dev.hypha.units.UnitException;
import dev.hypha.units.UnitListing;
import dev.hypha.units.Units;
import dev.hypha.units.UnitsCatalogue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The commands that show units.
final class UnitViews {
    private UnitViews() {}

    abstract static class View extends ClusterCommand {
        @Mixin
        private OutputFormat output = new OutputFormat();

        View(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        protected ClusterRuntime connect(ClientOptions options) {
            DefaultLog.quiet();
            return options.connectBriefly(new UnitsCatalogue());
        }

        @Override
        protected final int run(ClusterRuntime runtime) throws InterruptedException {
            UnitListing all = Units.of(runtime).list();
            all.warnings().forEach(this::warn);
            all.missing().forEach((node, why) -> warn("node " + node + " is left out: " + why));
            all.off().forEach((node, why) -> warn("node " + node + " takes no units: " + why));
            List<List<UnitCopy>> versions = select(all.byVersion());
            Map<String, String> owners = Units.of(runtime).owners(all);
            if (output.isJson()) {
                JsonNode copies =
                        RecordJson.of(versions.stream().flatMap(List::stream).toList());
                copies.forEach(each -> ((ObjectNode) each)
                        .put("owner", owners.getOrDefault(each.path("version").asText(), "")));
                out().println(copies.toPrettyString());
            } else {
                print(versions, owners, Units.of(runtime));
            }
            boolean hasFailed = versions.stream()
                    .flatMap(List::stream)
                    .anyMatch(each -> !each.trouble().isEmpty());
            return all.missing().isEmpty() && !hasFailed ? OK : NOT_WELL;
        }

        final void warn(String text) {
            err().println(DisplayText.line("hypha: " + text));
        }

        abstract List<List<UnitCopy>> select(List<List<UnitCopy>> versions);

        abstract void print(List<List<UnitCopy>> versions, Map<String, String> owners, Units units)
                throws InterruptedException;

        static boolean isActive(List<UnitCopy> copies) {
            return copies.stream().anyMatch(UnitCopy::active);
        }
    }

    @Command(name = "ls", description = "Lists the versions of all units, where they are, and their calls.")
    static final class Listing extends View {
        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<List<UnitCopy>> select(List<List<UnitCopy>> versions) {
            return versions;
        }

        @Override
        void print(List<List<UnitCopy>> versions, Map<String, String> owners, Units units) {
            if (versions.isEmpty()) {
                out().println("no units");
                return;
            }
            Table table =
                    new Table("VERSION", "ACTIVE", "KIND", "BYTES", "DEPLOYED", "WORKERS", "RUNNING", "CALLS", "OWNER");
            for (List<UnitCopy> copies : versions) {
                UnitContent content = UnitListing.contentOf(copies);
                table.add(
                        copies.getFirst().version(),
                        isActive(copies) ? "yes" : "-",
                        content.kind(),
                        Long.toString(content.bytes()),
                        content.deployed().toString(),
                        copies.stream()
                                .collect(Collectors.groupingBy(UnitCopy::state, TreeMap::new, Collectors.counting()))
                                .entrySet()
                                .stream()
                                .map(each -> each.getValue() + " " + each.getKey())
                                .collect(Collectors.joining(", ")),
                        Integer.toString(
                                copies.stream().mapToInt(UnitCopy::running).sum()),
                        Long.toString(copies.stream().mapToLong(UnitCopy::calls).sum()),
                        owners.getOrDefault(copies.getFirst().version(), "-"));
            }
            table.print(out());
            versions.stream()
                    .flatMap(List::stream)
                    .filter(each -> !each.trouble().isEmpty())
                    .map(each -> each.version() + ": " + each.trouble())
                    .distinct()
                    .forEach(this::warn);
        }
    }

    @Command(
            name = "describe",
            description = "Shows the files and functions of a version, and its state on each worker.")
    static final class Describe extends View {
        @Parameters(paramLabel = "NAME[:VERSION]", description = "A version, or a name for the active or last one.")
        private String unit = "";

        Describe(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<List<UnitCopy>> select(List<List<UnitCopy>> versions) {
            List<List<UnitCopy>> named = versions.stream()
                    .filter(copies -> (copies.getFirst().version() + ":").startsWith(unit + ":"))
                    .toList();
            if (named.isEmpty()) {
                throw new UnitException("HYP-UNIT-001 no worker has '" + unit + "'; 'hypha unit ls' lists the units");
            }
            return List.of(named.stream().filter(View::isActive).findFirst().orElse(named.getLast()));
        }

        @Override
        void print(List<List<UnitCopy>> versions, Map<String, String> owners, Units units) throws InterruptedException {
            List<UnitCopy> copies = versions.getFirst();
            UnitContent content = UnitListing.contentOf(copies);
            Table facts = new Table();
            facts.add("version", copies.getFirst().version() + (isActive(copies) ? " (active)" : ""));
            facts.add("kind", content.kind());
            facts.add("deployed", content.deployed().toString());
            facts.add("hash", content.hash());
            Optional.ofNullable(owners.get(copies.getFirst().version())).ifPresent(owner -> facts.add("owner", owner));
            Optional.ofNullable(units.signers().get(unit.split(":", 2)[0]))
                    .ifPresent(key -> facts.add("signed by", key));
            new TreeMap<>(content.options()).forEach((name, value) -> facts.add("option", name + "=" + value));
            content.files().forEach(name -> facts.add("file", name));
            content.functions().forEach(name -> facts.add("function", name));
            facts.print(out());
            out().println();
            Table workers = new Table("WORKER", "STATE", "RUNNING", "CALLS", "TROUBLE");
            copies.forEach(each -> workers.add(
                    each.node().name(),
                    each.state(),
                    Integer.toString(each.running()),
                    Long.toString(each.calls()),
                    each.trouble().isEmpty() ? "-" : each.trouble()));
            workers.print(out());
        }
    }
}
