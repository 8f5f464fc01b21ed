package dev.hypha.core.internal.remember;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// What a node has done with one folder, in all its scopes. Thread safe.
final class FolderUse {
    private final ResultHome home;
    private final Map<CallKey, Integer> occurrences = new ConcurrentHashMap<>();
    private final RetryRounds retryRounds = new RetryRounds();
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    /// Soft, because the program may need the memory after its last scope.
    private SoftReference<@Nullable EarlierResults> read = new SoftReference<>(null);

    FolderUse(ResultHome home) {
        this.home = home;
    }

    /// The results that the folder has now.
    synchronized EarlierResults results() {
        @Nullable EarlierResults results = read.get();
        if (results == null || !results.update()) {
            results = new EarlierResults(home.pieces());
            read = new SoftReference<>(results);
        }
        return results;
    }

    /// Frees the memory of the results, once no scope has them.
    synchronized void forgetResults() {
        read.clear();
    }

    /// Counts a call, and returns how many equal ones came before it.
    int countEarlier(CallKey call) {
        return occurrences.merge(call, 1, Integer::sum) - 1;
    }

    RetryRounds retryRounds() {
        return retryRounds;
    }

    boolean isFirstWarning(String subject) {
        return warnings.add(subject);
    }
}
