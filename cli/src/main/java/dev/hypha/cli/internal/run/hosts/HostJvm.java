package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.spi.internal.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Chooses the options of a worker's JVM for its host.
///
/// @param ofRun those that the user and the program give
/// @param processors those of the host, if it can tell
/// @param memory that of the host in bytes, if it can tell
/// @param hostChoosesHeap whether the host's variables have an option for that
/// @param temporaryFolder that of the host's `TMPDIR`, which Java itself ignores
record HostJvm(
        Machine.Site site,
        List<String> ofRun,
        Optional<Integer> processors,
        Optional<Long> memory,
        boolean hostChoosesHeap,
        Optional<String> temporaryFolder) {

    static HostJvm of(RemoteShell shell, Machine.Site site, List<String> ofRun) throws InterruptedException {
        String[] facts = shell.call("size").split(",", -1);
        return new HostJvm(
                site,
                ofRun,
                number(facts[0]).map(Math::toIntExact),
                number(facts[1]).map(kibibytes -> kibibytes << 10),
                !facts[2].isEmpty(),
                Optional.of(shell.call("temporary_folder")).filter(folder -> !folder.isEmpty()));
    }

    private static Optional<Long> number(String text) {
        return text.matches("\\d{1,15}") ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }

    List<String> options() {
        List<String> options = new ArrayList<>(List.of(
                "-D" + WorkerMain.ON_HOST + "=true", "-D" + WorkerMain.OWN_FOLDER + "=" + !site.sharesFolder()));
        site.drain().ifPresent(time -> options.add("-D" + Launcher.DRAIN_SECONDS + "=" + time.toSeconds()));
        site.properties().forEach((name, value) -> options.add("-D" + name + "=" + value));
        temporaryFolder.ifPresent(folder -> options.add("-Djava.io.tmpdir=" + folder));
        site.size().cpus().ifPresent(cpus -> options.add("-XX:ActiveProcessorCount=" + cpus));
        options.addAll(site.size().memoryOptions(ofRun, hostChoosesHeap));
        options.addAll(ofRun);
        return site.size()
                .cpus()
                .or(() -> processors)
                .map(count -> WorkerMain.forProcessors(count, options))
                .orElse(options);
    }

    /// Classes that are linked in advance load sooner, but a JVM with other modules or an agent ignores their archive.
    String linking() {
        return ofRun.stream().anyMatch(each -> each.matches("(--|-javaagent|-agent).*"))
                ? "-XX:-AOTClassLinking"
                : "-XX:+AOTClassLinking";
    }

    /// Empty if somebody has chosen the heap.
    Optional<String> adviceOnHeap() {
        boolean isChosen =
                hostChoosesHeap || ofRun.stream().anyMatch(each -> each.matches("-Xmx.*|-XX:Max(RAM|HeapSize).*"));
        return site.size()
                .memory()
                .or(() -> memory)
                .filter(_ -> !isChosen)
                .map(bytes -> String.format(
                        Locale.ROOT,
                        "its worker's heap may take a quarter of %.1f GB; for more, add -J-XX:MaxRAMPercentage=70",
                        bytes / (double) (1 << 30)));
    }
}
