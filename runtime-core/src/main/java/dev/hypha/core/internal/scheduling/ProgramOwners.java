package dev.hypha.core.internal.scheduling;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Guesses which call has started which child process, which neither the JDK nor the system tells for virtual threads.
/// It pairs new processes with the calls that wait for one and have none, the newest first. A wrong guess ends with its
/// process. Not thread-safe.
///
/// @param <C> the type that represents calls
public final class ProgramOwners<C> {
    private final Map<Long, C> byChild = new HashMap<>();

    /// Records an owner that is known.
    public void started(long child, C call) {
        byChild.put(child, call);
    }

    /// Forgets the pairs that have ended, and adds new ones.
    ///
    /// @param children the ids of all child processes, which mostly rise with time
    /// @param calls those that run, the newest first
    /// @param waitsForProgram is asked as seldom as possible
    public void update(NavigableSet<Long> children, List<C> calls, Predicate<C> waitsForProgram) {
        byChild.keySet().retainAll(children);
        byChild.values().retainAll(new HashSet<>(calls));
        Set<C> owners = new HashSet<>(byChild.values());
        Iterator<C> others = calls.stream()
                .filter(each -> !owners.contains(each) && waitsForProgram.test(each))
                .iterator();
        for (Long child : children.reversed()) {
            if (!byChild.containsKey(child) && others.hasNext()) {
                byChild.put(child, others.next());
            }
        }
    }

    public Optional<C> of(long child) {
        return Optional.ofNullable(byChild.get(child));
    }

    public void clear() {
        byChild.clear();
    }
}
