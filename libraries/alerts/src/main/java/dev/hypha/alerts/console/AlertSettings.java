package dev.hypha.alerts.console;

import dev.hypha.alerts.internal.send.Messages;
import dev.hypha.alerts.internal.send.Receiver;
import dev.hypha.alerts.internal.send.ReceiverClient;
import dev.hypha.alerts.internal.watch.Rules;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.console.spi.Finding;
import dev.hypha.spi.FileTrouble;
import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What notifies, who receives it, and where alerts are kept. `docs/alerts.md` describes the file. Immutable.
public final class AlertSettings {
    private static final int LENGTH_MAX = 1 << 20;

    /// The default rules, no receivers, and no store but the memory.
    public static final AlertSettings DEFAULT = new AlertSettings(Rules.DEFAULT, List.of(), Optional.empty(), Map.of());

    private final Rules rules;
    private final List<Receiver> receivers;
    private final Optional<URI> consoleUrl;
    private final Map<String, String> store;

    /// @param store its `type` and its options; empty if it is not set
    AlertSettings(Rules rules, List<Receiver> receivers, Optional<URI> consoleUrl, Map<String, String> store) {
        this.rules = rules;
        this.receivers = List.copyOf(receivers);
        this.consoleUrl = consoleUrl;
        this.store = Map.copyOf(store);
    }

    /// Reads a file.
    ///
    /// @param file YAML or JSON; paths in it are relative to its folder
    /// @return the settings
    /// @throws IllegalArgumentException `HYP-ALERT-002` with all mistakes of the file
    public static AlertSettings load(Path file) {
        try {
            return parse(
                    YamlValues.text(file, LENGTH_MAX),
                    file.toString(),
                    file.toAbsolutePath().resolveSibling(""));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "HYP-ALERT-002 the settings of alerts in " + file + " cannot be read: " + FileTrouble.of(e), e);
        }
    }

    /// Reads the text of a file.
    ///
    /// @param text YAML or JSON
    /// @return the settings
    /// @throws IllegalArgumentException `HYP-ALERT-002` with all mistakes of the text
    public static AlertSettings parse(String text) {
        return parse(text, "the text", Path.of(""));
    }

    private static AlertSettings parse(String text, String label, Path folder) {
        List<String> problems = new ArrayList<>();
        boolean isEmpty =
                text.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"));
        Map<String, Object> values = isEmpty
                ? Map.of()
                : YamlValues.read(text, label, LENGTH_MAX, problems::add).orElse(Map.of());
        AlertSettings settings = new SettingsReader(folder, problems::add).read(values);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException("HYP-ALERT-002 the settings of alerts in " + label
                    + " are wrong; see docs/alerts.md:\n  " + String.join("\n  ", problems));
        }
        return settings;
    }

    /// Keeps samples, alerts and silences in a folder, unless these settings name a store.
    ///
    /// @param folder created if it is missing; several clusters may share it
    /// @return the settings
    public AlertSettings orInFolder(Path folder) {
        return store.isEmpty()
                ? new AlertSettings(rules, receivers, consoleUrl, Map.of("type", "file", "path", folder.toString()))
                : this;
    }

    /// Sets the address for the links in messages, unless these settings have one.
    ///
    /// @param url under which people reach the console
    /// @return the settings
    public AlertSettings orLinkingTo(URI url) {
        return new AlertSettings(rules, receivers, consoleUrl.or(() -> Optional.of(url)), store);
    }

    /// Sends a test alert to each receiver, once, with the least severity that it wants.
    ///
    /// @param cluster the name of the cluster in the alert
    /// @return by a name of each receiver without secrets: why it has not confirmed the alert, or empty if it has
    /// @throws InterruptedException if the thread is interrupted
    public Map<String, Optional<String>> sendTest(String cluster) throws InterruptedException {
        Map<String, Optional<String>> problems = new LinkedHashMap<>();
        for (Receiver each : receivers) {
            problems.merge(
                    each.name(),
                    ReceiverClient.test(each, new Messages(cluster, consoleUrl)),
                    (one, other) -> one.or(() -> other));
        }
        return problems;
    }

    /// Describes the settings in a line without secrets.
    @Override
    public String toString() {
        return "a sample every " + Finding.text(rules.period()) + ", "
                + Finding.text(rules.thresholds().size(), "threshold") + ", "
                + (receivers.isEmpty() ? "no receivers" : "sent to " + receivers);
    }

    Rules rules() {
        return rules;
    }

    List<Receiver> receivers() {
        return receivers;
    }

    Optional<URI> consoleUrl() {
        return consoleUrl;
    }

    CheckpointStore openStore() {
        Map<String, String> options = new HashMap<>(store);
        options.remove("type");
        return CheckpointStores.open(store.getOrDefault("type", "memory"), options);
    }
}
