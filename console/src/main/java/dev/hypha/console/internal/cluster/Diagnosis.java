package dev.hypha.console.internal.cluster;

import dev.hypha.cluster.HyphaRelease;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Finding.Severity;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.Avoidance;
import dev.hypha.core.NodeActivity;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.ProcessorLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Decides what is slow, failing or unusual, from the reports of the workers alone. `docs/console.md` lists the rules.
final class Diagnosis {
    private static final Duration CERTIFICATE_WARNING = Duration.ofDays(1);
    private static final int NAMES_MAX = 3;
    private static final double NEARLY_FULL = 0.9;

    private final List<KeyedFinding> findings = new ArrayList<>();

    private Diagnosis() {}

    static List<KeyedFinding> keyed(List<WorkerState> workers, Instant now) {
        Diagnosis diagnosis = new Diagnosis();
        for (WorkerState worker : workers) {
            diagnosis.membership(worker);
            diagnosis.avoided(worker);
            worker.details().processors().ifPresent(load -> diagnosis.abandoned(worker, load));
            worker.activity().ifPresent(activity -> diagnosis.process(worker, activity, now));
        }
        diagnosis.versions(workers);
        diagnosis.applications(workers);
        diagnosis.findings.addAll(FunctionDiagnosis.of(workers));
        return diagnosis.findings;
    }

    private void membership(WorkerState worker) {
        switch (worker.member().state()) {
            case DEAD ->
                node(
                        "node-down",
                        Severity.FAILING,
                        worker,
                        "is dead",
                        "It stopped answering. Its idempotent calls with retries run again elsewhere; the others end as lost.");
            case SUSPECT ->
                node(
                        "node-down",
                        Severity.FAILING,
                        worker,
                        "does not answer",
                        "Other nodes suspect it, and will declare it dead unless it answers soon.");
            case FENCED ->
                node(
                        "node-fenced",
                        Severity.FAILING,
                        worker,
                        "is fenced",
                        "It sees too few nodes for a quorum, and starts no task that is unsafe to run twice.");
            case DRAINING ->
                node(
                        "node-draining",
                        Severity.UNUSUAL,
                        worker,
                        "is draining",
                        "It finishes its tasks, takes no new ones, and will leave.");
            case JOINING, ACTIVE -> {
                worker.silence()
                        .ifPresent(why -> node(
                                "node-silent",
                                Severity.FAILING,
                                worker,
                                "does not answer",
                                "Its tasks are not shown: " + why + "."));
                if (worker.isCordoned()) {
                    node(
                            "node-cordoned",
                            Severity.UNUSUAL,
                            worker,
                            "is cordoned",
                            "It gets no new tasks until it is uncordoned.");
                }
            }
            case LEFT -> {}
        }
    }

    private void avoided(WorkerState worker) {
        List<Avoidance> all = worker.details().avoidances();
        if (!all.isEmpty()) {
            Avoidance first = all.getFirst();
            node(
                    "node-avoided",
                    Severity.FAILING,
                    worker,
                    "is avoided",
                    FunctionDiagnosis.withoutPackages("Calls of " + some(all, Avoidance::function) + " from "
                            + some(all, each -> each.caller().name()) + " go to other nodes. According to "
                            + first.caller() + ", " + first.reason()));
        }
    }

    private void abandoned(WorkerState worker, ProcessorLoad load) {
        List<String> functions = load.functions().entrySet().stream()
                .filter(each -> each.getValue().abandoned() > 0)
                .map(Map.Entry::getKey)
                .toList();
        if (functions.isEmpty()) {
            if (load.stuck()) {
                node(
                        "node-stuck",
                        Severity.FAILING,
                        worker,
                        "needs a restart",
                        "A full heap has left a class unusable, so callers avoid the node. Its log names the class (HYP-RUN-021).");
            }
            return;
        }
        String names = some(functions, FunctionDiagnosis::withoutPackages);
        String cause =
                Finding.text(load.total().abandoned(), "call") + " of " + names + " did not stop when asked to. ";
        if (load.stuck()) {
            node(
                    "node-stuck",
                    Severity.FAILING,
                    worker,
                    "is stuck in " + names,
                    cause + "No processor is left, so callers avoid the node. Restart it (HYP-RUN-014).");
        } else {
            node(
                    "calls-abandoned",
                    Severity.UNUSUAL,
                    worker,
                    "computes abandoned calls",
                    cause + "Each keeps a processor until its function returns; the node has " + load.processors()
                            + ".");
        }
    }

    /// Lists a few names, as a cluster may have hundreds of callers.
    private static <T> String some(List<T> all, Function<T, String> name) {
        List<String> names = all.stream().map(name).distinct().sorted().toList();
        return names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more";
    }

    private void process(WorkerState worker, NodeActivity activity, Instant now) {
        NodeLoad.Machine machine = activity.machine();
        if (machine.heapUsedBytes() > NEARLY_FULL * machine.heapMaxBytes()) {
            node(
                    "node-memory",
                    Severity.UNUSUAL,
                    worker,
                    "is short of memory",
                    100 * machine.heapUsedBytes() / machine.heapMaxBytes() + " % of its heap is in use.");
        }
        activity.certificateExpiry().map(end -> Duration.between(now, end)).ifPresent(left -> {
            if (left.isNegative()) {
                node(
                        "certificate-expired",
                        Severity.FAILING,
                        worker,
                        "has an expired certificate",
                        "Other nodes refuse its new connections. Issue a new one.");
            } else if (left.compareTo(CERTIFICATE_WARNING) < 0) {
                node(
                        "certificate-expiring",
                        Severity.UNUSUAL,
                        worker,
                        "needs a new certificate",
                        "Its certificate expires in " + Finding.text(left) + ".");
            }
        });
    }

    private void node(String rule, Severity severity, WorkerState worker, String what, String reason) {
        Finding finding = new Finding(severity, worker.id() + " " + what, reason, "nodes");
        findings.add(
                new KeyedFinding(rule, worker.id().name(), Optional.of(worker.id()), Optional.empty(), 1, finding));
    }

    private void cluster(String rule, String title, String reason) {
        Finding finding = new Finding(Severity.UNUSUAL, title, reason, "nodes");
        findings.add(new KeyedFinding(rule, "", Optional.empty(), Optional.empty(), 1, finding));
    }

    private void versions(List<WorkerState> workers) {
        List<String> versions = workers.stream()
                .map(WorkerState::member)
                .filter(node -> node.state().isPresent())
                .map(node -> node.facts().version())
                .distinct()
                .sorted()
                .toList();
        List<String> releases = releases(workers);
        List<String> different = releases.size() > 1 ? releases : versions;
        if (different.size() > 1) {
            cluster(
                    "versions-differ",
                    "Nodes have different versions",
                    "They run " + String.join(" and ", different) + ".");
        }
    }

    /// One text for each release that is known to run. Builds of one release count as the same.
    private static List<String> releases(List<WorkerState> workers) {
        return workers.stream()
                .flatMap(worker -> worker.details().release().stream())
                .collect(Collectors.groupingBy(HyphaRelease::number, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(builds -> builds.stream()
                        .map(HyphaRelease::text)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" or ", "release ", "")))
                .toList();
    }

    /// Nodes with other functions may belong to another application, so only those with the same are compared.
    private void applications(List<WorkerState> workers) {
        Map<Long, Set<String>> byFunctions = new TreeMap<>();
        for (WorkerState worker : workers) {
            worker.details()
                    .application()
                    .filter(it -> it.code().isPresent())
                    .ifPresent(it -> byFunctions
                            .computeIfAbsent(worker.member().facts().fingerprint(), _ -> new TreeSet<>())
                            .add(it.text()));
        }
        byFunctions.values().stream()
                .filter(versions -> versions.size() > 1)
                .forEach(versions -> cluster(
                        "code-differs",
                        "Nodes run different code of the application",
                        "They have the same functions, and run " + String.join(" and ", versions) + "."));
    }
}
