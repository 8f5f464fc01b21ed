package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.remember.EarlierResults.Stored;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.NodeLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Chooses the stored result that a call gets, and says why it gets none or a doubtful one. Thread safe.
///
/// A result fits if it was made with the same code, conditions and [Tools]. Those of the first format were stored under
/// the rule that conditions do not count, so only changed code discards them.
final class ResultChoice {
    private static final Logger LOG = NodeLog.of(ResultChoice.class);

    private final ResultHome folder;
    private final FolderUse use;
    private final StoredFingerprints fingerprints;
    private final RememberOptions options;
    private final Map<Comparison, Boolean> compared = new ConcurrentHashMap<>();
    private final Set<Comparison> checkedForTools = ConcurrentHashMap.newKeySet();
    private final Queue<Accepted> accepted = new ConcurrentLinkedQueue<>();
    private volatile boolean keeps;

    private record Accepted(Fingerprint stored, FunctionDescriptor<?, ?> function, Tools tools) {}

    /// @param stored the fingerprint in the key of a result
    private record Comparison(long function, long stored, long current) {}

    ResultChoice(ResultHome folder, FolderUse use, StoredFingerprints fingerprints, RememberOptions options) {
        this.folder = folder;
        this.use = use;
        this.fingerprints = fingerprints;
        this.options = options;
        this.keeps = options.keeps();
    }

    /// Also takes the results of other code and conditions.
    void keep() {
        keeps = true;
    }

    /// @param all the results of the call, the newest first
    Optional<Stored> among(List<Stored> all, FunctionDescriptor<?, ?> function, Fingerprint current, Tools tools) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Optional<Stored> fitting = all.stream()
                .filter(each -> each.key().fingerprint() == current.hash())
                .findFirst()
                .or(() -> all.stream()
                        .filter(each -> fits(each.key(), function, current, tools))
                        .findFirst());
        if (fitting.isEmpty()) {
            warnOfChange(all.getFirst().key(), function, current, tools);
            return keeps ? Optional.of(all.getFirst()) : Optional.empty();
        } else if (fitting.get().key().isUnrecorded()) {
            warnOfUnrecorded(fitting.get().key(), function, current);
        } else if (checkedForTools.add(
                new Comparison(function.id(), fitting.get().key().fingerprint(), 0))) {
            warnIfWithoutTools(fitting.get().key(), function, tools);
        }
        return fitting;
    }

    private boolean fits(ResultKey result, FunctionDescriptor<?, ?> function, Fingerprint current, Tools tools) {
        if (fingerprints.hashOf(function.id(), result) == current.hash()) {
            return true;
        }
        return compared.computeIfAbsent(
                new Comparison(function.id(), result.fingerprint(), current.hash()),
                _ -> storedWith(result, function)
                        .filter(stored -> result.isUnrecorded()
                                ? stored.onlyCode().equals(current.onlyCode())
                                : stored.withoutTools().equals(current) && hasItsTools(stored, function, tools))
                        .isPresent());
    }

    private boolean hasItsTools(Fingerprint stored, FunctionDescriptor<?, ?> function, Tools tools) {
        boolean has = stored.with(tools.nowFor(stored)).equals(stored);
        if (has) {
            accepted.add(new Accepted(stored, function, tools));
        }
        return has;
    }

    /// Compares the tools of the results that are in use again, since a worker has only now come that can show
    /// them.
    void compareToolsAgain() {
        for (Accepted each : List.copyOf(accepted)) {
            Fingerprint now = each.stored.with(each.tools.nowFor(each.stored));
            if (!now.equals(each.stored) && accepted.remove(each)) {
                compared.clear();
                if (!keeps) {
                    LOG.warn(
                            "HYP-CKPT-010 results of {} in {} were used before a worker could show that this has changed:"
                                    + " {}. So this run mixes old and new results; run it again to replace the old ones",
                            each.function.name(),
                            folder,
                            now.changesSince(each.stored));
                }
            }
        }
    }

    private Optional<Fingerprint> storedWith(ResultKey result, FunctionDescriptor<?, ?> function) {
        return fingerprints.find(function.id(), result).map(it -> it.only(options::counts));
    }

    private void warnOfUnrecorded(ResultKey result, FunctionDescriptor<?, ?> function, Fingerprint current) {
        if (use.isFirstWarning(ResultPiece.FIRST_SCOPE)) {
            LOG.warn(
                    "HYP-CKPT-011 {} has results of an older release, which did not record their code."
                            + " They are used; delete the folder if they were made with other code or settings",
                    folder);
        }
        if (fingerprints.hashOf(function.id(), result) != current.hash()
                && use.isFirstWarning("conditions of " + function)) {
            storedWith(result, function)
                    .filter(first -> !first.equals(current))
                    .ifPresent(first -> LOG.warn(
                            "HYP-CKPT-011 since the older release's results of {} in {} were first used, this has changed: {}."
                                    + " They are used all the same; delete the folder if they depend on that",
                            function.name(),
                            folder,
                            current.changesSince(first)));
        }
    }

    private void warnIfWithoutTools(ResultKey result, FunctionDescriptor<?, ?> function, Tools tools) {
        if (fingerprints.find(function.id(), result).filter(tools::areMissingIn).isPresent()
                && use.isFirstWarning("tools")) {
            LOG.warn(
                    "HYP-CKPT-011 {} has results that do not record the programs or the image that have made them."
                            + " They are used; delete the folder if those have changed",
                    folder);
        }
    }

    private void warnOfChange(ResultKey result, FunctionDescriptor<?, ?> function, Fingerprint code, Tools tools) {
        if (use.isFirstWarning(function.toString() + keeps)) {
            Optional<Fingerprint> stored = storedWith(result, function);
            Fingerprint current = code.with(stored.map(tools::nowFor).orElse(Map.of()));
            LOG.warn(
                    "HYP-CKPT-010 since results of {} were stored in {}, this has changed: {}. {}",
                    function.name(),
                    folder,
                    stored.map(current::changesSince).orElse("its code or what that reads"),
                    keeps
                            ? "They are used all the same, as requested"
                            : remedyFor(stored.map(current::differencesFrom).orElse(List.of())));
        }
    }

    private String remedyFor(List<String> changes) {
        String keep = "Those calls run again; to use the results instead, start with "
                + (Launcher.current().isPresent() ? "--keep-results" : "-D" + RememberOptions.KEEP + "=true");
        if (changes.isEmpty() || changes.stream().anyMatch(each -> PartKind.of(each) == PartKind.CODE)) {
            return keep;
        }
        return keep + ". If that never changes a result, leave it out with -D" + RememberOptions.IGNORE + "="
                + Stream.concat(options.ignored().stream(), changes.stream().map(RememberOptions::shortNameOf))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(","));
    }
}
