package dev.hypha.core.internal.scheduling;

import java.util.Map;

/// Ignores the reports of a queue, so that a test implements only those that it needs.
abstract class IgnoredEffects<C> implements Effects<C> {
    @Override
    public void reportQueued(C call, boolean isFull) {}

    @Override
    public void offerProcessor(Object caller) {}

    @Override
    public void offerRoom(Object caller, Map<String, Long> resources) {}

    @Override
    public void warnOfLimit(C call, ConcurrencyLimit.Reached limit) {}
}
