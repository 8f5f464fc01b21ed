package dev.hypha.build.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Tells which test classes depend on the paths that `Checkout` has handed out. In doubt, more classes do. Thread safe.
final class UsedPaths {
    private final Map<String, Set<String>> ofRunning = new HashMap<>();

    /// A helper asks only once for a path that it keeps in a constant, so any later class may use it.
    private final Set<String> ofAllFromNowOn = new TreeSet<>();

    synchronized void began(String suite) {
        ofRunning.put(suite, new TreeSet<>());
    }

    /// Notes a path for which the current thread has asked.
    synchronized void add(String path) {
        List<StackWalker.StackFrame> frames = StackWalker.getInstance().walk(all -> all.toList());
        List<String> asking = ofRunning.keySet().stream()
                .filter(suite -> frames.stream().anyMatch(frame -> isIn(frame, suite)))
                .toList();
        boolean isKeptByHelper = frames.stream()
                .anyMatch(frame -> frame.getMethodName().equals("<clinit>")
                        && asking.stream().noneMatch(suite -> isIn(frame, suite)));
        if (isKeptByHelper || ofRunning.isEmpty()) {
            ofAllFromNowOn.add(path);
        }
        ofRunning.forEach((suite, paths) -> {
            if (asking.isEmpty() || asking.contains(suite)) {
                paths.add(path);
            }
        });
    }

    private static boolean isIn(StackWalker.StackFrame frame, String suite) {
        return (frame.getClassName() + "$").startsWith(suite + "$");
    }

    /// Returns the paths of a class, and forgets it.
    synchronized Set<String> ended(String suite) {
        Set<String> paths = Objects.requireNonNullElseGet(ofRunning.remove(suite), TreeSet::new);
        paths.addAll(ofAllFromNowOn);
        return paths;
    }
}
