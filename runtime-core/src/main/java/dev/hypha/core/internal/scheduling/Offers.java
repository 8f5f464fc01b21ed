package dev.hypha.core.internal.scheduling;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/// Tells the callers whose calls had to wait that the node has room again. It tells only some at a time, so that they
/// do not all send it their calls.
final class Offers {
    private static final int PROCESSOR_OFFERS_FIRST = 4;

    /// A caller with more different requirements forgets most of them, and tries such calls again by itself.
    private static final int REQUIREMENTS_MAX = 4 * 1024;

    private final Effects<?> effects;
    private final SequencedSet<Caller> toldBusy = new LinkedHashSet<>();
    private final Map<Caller, Set<Map<String, Long>>> toldFull = new LinkedHashMap<>();
    private int processorOffers = PROCESSOR_OFFERS_FIRST;

    Offers(Effects<?> effects) {
        this.effects = effects;
    }

    void reported(Ticket<?> ticket, boolean isFull) {
        if (!isFull) {
            toldBusy.add(ticket.caller);
            processorOffers = PROCESSOR_OFFERS_FIRST;
        } else if (ticket.caller.isRemote()) {
            Set<Map<String, Long>> required = toldFull.computeIfAbsent(ticket.caller, _ -> new LinkedHashSet<>());
            if (required.size() < REQUIREMENTS_MAX) {
                required.add(ticket.needs.resources());
            }
        }
    }

    /// Reports an idle processor, to twice as many callers each time.
    void offerProcessor() {
        for (int left = processorOffers; left > 0 && !toldBusy.isEmpty(); left--) {
            effects.offerProcessor(toldBusy.getFirst().id());
            toldBusy.removeFirst();
            processorOffers++;
        }
    }

    /// Reports each free slot to one caller.
    void offerRoom(int slots, Resources<?> resources) {
        int left = slots;
        for (var caller : toldFull.entrySet()) {
            for (var all = caller.getValue().iterator(); left > 0 && all.hasNext(); ) {
                Map<String, Long> required = all.next();
                if (resources.fit(required)) {
                    effects.offerRoom(caller.getKey().id(), required);
                    all.remove();
                    left--;
                }
            }
        }
        toldFull.values().removeIf(Set::isEmpty);
    }

    boolean isEmpty() {
        return toldBusy.isEmpty() && toldFull.isEmpty();
    }

    void forget(Caller caller) {
        toldBusy.remove(caller);
        toldFull.remove(caller);
    }
}
