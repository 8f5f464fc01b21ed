package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The job of which the workers are steps. It is not the run's to cancel.
///
/// @param nodes what it has on each; empty if Slurm does not say
/// @param cpusOfCore a step gets whole cores
/// @param hasMemoryPerNode whether a step would take all memory of its node, and not that of its processors
/// @param cpusPerTask what its script has asked for
/// @param gpusPerTask the same, as Slurm writes it
record Allocation(
        String job,
        List<Share> nodes,
        int cpusOfCore,
        boolean hasMemoryPerNode,
        Optional<Integer> cpusPerTask,
        Optional<String> gpusPerTask) {
    private static final Pattern SHARE = Pattern.compile("(?m)^\\s*Nodes=(\\S+) CPU_IDs=(\\S+).* GRES=(.*)$");
    private static final Pattern GPUS = Pattern.compile("\\bgpu(?::[^:(,]+)?:(\\d{1,6})(?:[(,]|$)");
    private static final Pattern THREADS_ASKED = Pattern.compile("\\bReqB:S:C:T=\\S*:(\\d{1,3})\\s");

    /// What a job has on one node.
    record Share(int cpus, int gpus) {}

    static Allocation read(String job, Map<String, String> environment) throws InterruptedException {
        String record = ask("scontrol", "--details", "show", "job", job);
        Optional<String> firstNodes =
                SHARE.matcher(record).results().map(found -> found.group(1)).findFirst();
        String threads = firstNodes.isEmpty()
                ? ""
                : ask("sinfo", "--all", "--noheader", "--Node", "--nodes=" + firstNodes.get(), "--format=%Z");
        return of(job, record, threads.lines().findFirst().orElse(""), environment);
    }

    private static String ask(String... command) throws InterruptedException {
        return Tool.run(List.of(command), "", RemoteShell.LOGIN_MAX).output();
    }

    /// @param record the output of `scontrol --details show job`
    /// @param threads those of a core of its first node
    static Allocation of(String job, String record, String threads, Map<String, String> environment) {
        int ofCore = number(threads).orElse(1);
        int usedOfCore = THREADS_ASKED
                .matcher(record)
                .results()
                .flatMap(found -> number(found.group(1)).stream())
                .filter(asked -> asked < ofCore)
                .findFirst()
                .orElse(ofCore);
        List<Share> nodes = new ArrayList<>();
        for (MatchResult each : SHARE.matcher(record).results().toList()) {
            int gpus = GPUS.matcher(each.group(3))
                    .results()
                    .mapToInt(found -> Integer.parseInt(found.group(1)))
                    .sum();
            Share share = new Share(countRanges(each.group(2)) * usedOfCore / ofCore, gpus);
            nodes.addAll(Collections.nCopies(countHosts(each.group(1)), share));
        }
        return new Allocation(
                job,
                nodes,
                usedOfCore,
                record.contains("MinMemoryNode=") || environment.containsKey("SLURM_MEM_PER_NODE"),
                number(environment.getOrDefault("SLURM_CPUS_PER_TASK", "")),
                Optional.ofNullable(environment.get("SLURM_GPUS_PER_TASK")));
    }

    private static Optional<Integer> number(String text) {
        return Optional.of(text.strip())
                .filter(it -> it.matches("[1-9]\\d{0,5}"))
                .map(Integer::valueOf);
    }

    /// For a list such as `n[1-2,7],gpu3,rack[1-2]-[1-4]`.
    private static int countHosts(String list) {
        return Stream.of(list.split(",(?![^\\[]*])", -1))
                .mapToInt(host -> Pattern.compile("\\[(.*?)]")
                        .matcher(host)
                        .results()
                        .mapToInt(ranges -> countRanges(ranges.group(1)))
                        .reduce(1, (one, other) -> one * other))
                .sum();
    }

    /// For a list such as `0-3,8`.
    private static int countRanges(String list) {
        return Pattern.compile("(\\d{1,6})(?:-(\\d{1,6}))?")
                .matcher(list)
                .results()
                .mapToInt(range -> range.group(2) == null
                        ? 1
                        : Integer.parseInt(range.group(2)) - Integer.parseInt(range.group(1)) + 1)
                .sum();
    }

    /// The most processors with which so many workers all fit; empty if that is not known, or they do not.
    Optional<Integer> cpusOfEach(int workers) {
        return largestFor(workers, node -> node.cpus / cpusOfCore).map(cores -> cores * cpusOfCore);
    }

    /// The same for GPUs. If there are too few, each that starts gets one.
    Optional<Integer> gpusOfEach(int workers) {
        return largestFor(workers, Share::gpus).or(() -> Optional.of(1).filter(_ -> most(Share::gpus) > 0));
    }

    /// The most processors that it has on one node; 0 if that is not known.
    int mostCpus() {
        return most(Share::cpus);
    }

    private int most(ToIntFunction<Share> amount) {
        return nodes.stream().mapToInt(amount).max().orElse(0);
    }

    private Optional<Integer> largestFor(int workers, ToIntFunction<Share> amount) {
        return IntStream.iterate(most(amount), each -> each >= 1, each -> each - 1)
                .filter(each -> nodes.stream()
                                .mapToInt(node -> amount.applyAsInt(node) / each)
                                .sum()
                        >= workers)
                .boxed()
                .findFirst();
    }
}
