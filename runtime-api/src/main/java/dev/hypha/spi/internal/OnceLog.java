package dev.hypha.spi.internal;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Logs one warning for each subject, so that a frequent input does not fill the log. Thread safe.
public final class OnceLog {
    private static final int SUBJECTS_MAX = 100;

    private final Class<?> owner;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /// Logs by the logger of a class, which is only looked up for a warning.
    public OnceLog(Class<?> owner) {
        this.owner = owner;
    }

    /// Warns, unless the subject or a hundred others have had a warning.
    public void warn(String subject, String warning) {
        if (warned.size() < SUBJECTS_MAX && warned.add(subject)) {
            NodeLog.of(owner).warn(warning);
        }
    }
}
