package dev.hypha.cli.teams;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.OperationsCatalogue;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.DeclaredFunction.Needs;
import dev.hypha.spi.internal.Libraries;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The rows of the node's operations, and the right that each inner function of a library needs.
final class FunctionRows {
    static final Table OPERATIONS = new Table("""
            dev.hypha.cluster.activity        no  no  no  yes yes
            dev.hypha.cluster.application     no  no  no  yes yes
            dev.hypha.cluster.avoidances      no  no  no  yes yes
            dev.hypha.cluster.connections     no  no  no  yes yes
            dev.hypha.cluster.describe        no  no  no  yes yes
            dev.hypha.cluster.end-task-events no  no  no  yes yes
            dev.hypha.cluster.ended           no  no  no  yes yes
            dev.hypha.cluster.explain         no  no  no  yes yes
            dev.hypha.cluster.failed-call     no  no  no  yes yes
            dev.hypha.cluster.failed-calls    no  no  no  yes yes
            dev.hypha.cluster.fan-out         no  no  no  yes yes
            dev.hypha.cluster.find            no  no  no  yes yes
            dev.hypha.cluster.functions       no  no  no  yes yes
            dev.hypha.cluster.latest-attempts no  no  no  yes yes
            dev.hypha.cluster.limits          no  no  no  yes yes
            dev.hypha.cluster.load            no  no  no  yes yes
            dev.hypha.cluster.names           no  no  no  yes yes
            dev.hypha.cluster.nodes           no  no  no  yes yes
            dev.hypha.cluster.parents         no  no  no  yes yes
            dev.hypha.cluster.past            no  no  no  yes yes
            dev.hypha.cluster.processor-uses  no  no  no  yes yes
            dev.hypha.cluster.processors      no  no  no  yes yes
            dev.hypha.cluster.program-hash    no  no  no  yes yes
            dev.hypha.cluster.release         no  no  no  yes yes
            dev.hypha.cluster.stack           no  no  no  yes yes
            dev.hypha.cluster.task-events     no  no  no  yes yes
            dev.hypha.cluster.tasks           no  no  no  yes yes
            dev.hypha.cluster.timeline        no  no  no  yes yes
            dev.hypha.cluster.totals          no  no  no  yes yes
            dev.hypha.cluster.unseen-failures no  no  no  yes yes
            dev.hypha.cluster.waits           no  no  no  yes yes
            dev.hypha.cluster.cancel          no  no  no  no  yes
            dev.hypha.cluster.change          no  no  no  no  yes
            dev.hypha.cluster.declare-gone    no  no  no  no  yes
            dev.hypha.cluster.drain           no  no  no  no  yes
            """);

    /// Each line has a right, a library, and the functions of that library that need the right.
    private static final String BY_RIGHT = """
            CALL       blobs        offer write finish describe read check renew
            CALL       blobs        read-value read-bucket keep-values drop-values copy-value
            READ_STATE blobs        list
            ADMINISTER blobs        remove
            CALL       coordination read.rollout write.rollout
            CALL       graph        serve
            CALL       ledger       read write
            READ_STATE ledger       status
            ADMINISTER ledger       govern
            READ_STATE processes    report
            CALL       rollout      check
            CALL       sql          columns files fragment prepare prepare-partitions prepare-query read
            READ_STATE sql          greet scan
            CALL       stream       serve
            CALL       units        put send exchange
            READ_STATE units        status
            ADMINISTER units        state propose prepare check users commit apply lease output end
            """;

    private FunctionRows() {}

    static Map<String, Needs> rights() {
        Map<String, Needs> rights = new TreeMap<>();
        for (String line : BY_RIGHT.lines().toList()) {
            List<String> words = List.of(line.split(" +", -1));
            for (String function : words.subList(2, words.size())) {
                rights.put("dev.hypha." + words.get(1) + "." + function, Needs.valueOf(words.getFirst()));
            }
        }
        return rights;
    }

    /// Hypha's own functions: those that a node has, that a catalogue lists, or that a library declares.
    static Set<String> all(ClusterRuntime node) {
        Set<String> names = new TreeSet<>();
        node.functions().forEach(function -> names.add(function.name()));
        ServiceLoader.load(Catalogue.class).forEach(each -> each.functions().forEach(it -> names.add(it.name())));
        Libraries.find().all().forEach(each -> each.functions().forEach(it -> names.add(it.name())));
        names.removeIf(
                name -> !name.startsWith("dev.hypha.") || name.matches("dev\\.hypha\\.(cli|guestbook|testkit)\\..*"));
        return names;
    }

    /// Calls an operation without its arguments. So a node that allows it does not drain, but fails to read them.
    static String cell(String operation, ClusterRuntime caller) throws InterruptedException {
        FunctionDescriptor<?, ?> function = new OperationsCatalogue()
                .functions().stream()
                        .filter(each -> each.name().equals(operation))
                        .findAny()
                        .orElseThrow();
        Outcome<Object> outcome =
                caller.spawn(Call.of(new WithoutArguments(function), "")).outcome();
        return Table.cell(!(outcome instanceof Outcome.Failed<?> failed && failed.failure() instanceof Failure.Denied));
    }

    private static final class WithoutArguments extends FunctionDescriptor<Object, Object> {
        private final FunctionDescriptor<?, ?> function;

        WithoutArguments(FunctionDescriptor<?, ?> function) {
            super(function.id(), function.name(), function.signature(), function.traits());
            this.function = function;
        }

        @Override
        public void writeArguments(Object arguments, WireWriter out) {}

        @Override
        public Object readResult(WireReader in) {
            return function.readResult(in);
        }

        @Override
        public Object invoke(Object arguments, Object receiver) {
            throw new AssertionError("a client does not run " + name());
        }

        @Override
        public Object readArguments(WireReader in) {
            throw new AssertionError("a client does not run " + name());
        }

        @Override
        public void writeResult(Object result, WireWriter out) {
            throw new AssertionError("a client does not run " + name());
        }
    }
}
