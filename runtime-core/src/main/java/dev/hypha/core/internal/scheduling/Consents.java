package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Set;

/// The exchange with callers about calls that wait. A call arrives with its caller's consent to start. If it does not
/// start soon, the node returns the consent, so that the call can move, and is not lost with the node. The node asks
/// again a little before the call's turn, so that no processor idles for the round trip.
///
/// @param <C> the type that represents calls
final class Consents<C> {
    /// How long a new call waits before its caller learns of that.
    static final long KEPT_NANOS = MILLISECONDS.toNanos(50);

    /// Short calls are asked for in groups that last at least this long.
    private static final long AHEAD_NANOS = MILLISECONDS.toNanos(30);

    /// A call that lasts this many round trips gains more if it can move until its turn.
    private static final int ROUND_TRIPS_MAX = 100;

    private static final int AVERAGED_ROUND_TRIPS = 8;

    /// An idle node reports to this many callers at once, so that they do not all send it their calls.
    private static final int OFFERS_FIRST = 4;

    private final int processors;
    private final Effects<C> effects;

    /// The waiting calls that have a consent.
    private final Set<Ticket<C>> given = new LinkedHashSet<>();

    /// The callers that take this node for busy.
    private final Set<Object> toOffer = new LinkedHashSet<>();

    private long roundTrip = MILLISECONDS.toNanos(1);
    private int offers = OFFERS_FIRST;

    Consents(int processors, Effects<C> effects) {
        this.processors = processors;
        this.effects = effects;
    }

    void arrived(Ticket<C> ticket, long now) {
        ticket.consentChanged = now;
        if (ticket.isDeclared() || ticket.function.isSurelyLong()) {
            giveBack(ticket);
        } else {
            given.add(ticket);
        }
    }

    void stopsWaiting(Ticket<C> ticket) {
        given.remove(ticket);
    }

    private void giveBack(Ticket<C> ticket) {
        toOffer.add(ticket.terms.caller());
        effects.reportQueued(ticket.call);
        ticket.consent = Ticket.Consent.RETURNED;
        offers = OFFERS_FIRST;
    }

    /// Asks for a consent, unless the call has one or has asked.
    void ask(Ticket<C> ticket, long now) {
        if (ticket.consent == Ticket.Consent.RETURNED) {
            effects.ask(ticket.call);
            ticket.consent = Ticket.Consent.ASKED;
            ticket.consentChanged = now;
        }
    }

    void received(Ticket<C> ticket, long now) {
        if (ticket.consent == Ticket.Consent.ASKED) {
            if (ticket.state == Ticket.State.WAITING) {
                given.add(ticket);
            }
            roundTrip += (Math.min(now - ticket.consentChanged, KEPT_NANOS) - roundTrip) / AVERAGED_ROUND_TRIPS;
            ticket.consent = Ticket.Consent.GIVEN;
            ticket.consentChanged = now;
        }
    }

    /// Asks for the calls at the front of a line, if fewer than half of those that start next have been asked for.
    ///
    /// @param lines the number of lines that take turns
    void askAhead(NavigableSet<Ticket<C>> line, int lines, long now) {
        int wanted = Math.ceilDiv(callsAhead(line.first().function), lines);
        if (!line.first().isShort()) {
            wanted = Math.min(wanted, line.size() - 1); // another node may be free before the last one's turn
        }
        int place = 0;
        boolean asks = false;
        for (Ticket<C> each : line) {
            if (place >= wanted || (!asks && place > wanted / 2)) {
                return;
            }
            if (each.consent == Ticket.Consent.RETURNED && !each.askedAhead) {
                ask(each, now);
                each.askedAhead = true;
                asks = true;
            }
            place++;
        }
    }

    /// How many calls of a function should be ready to start.
    int callsAhead(FunctionProfile function) {
        long work = Math.max(function.work(), FunctionProfile.WORK_MIN_NANOS);
        if (function.isShort()) {
            return (int) Math.ceilDiv(processors * Math.max(AHEAD_NANOS, 4 * roundTrip), work);
        }
        return function.work() == 0 || work > ROUND_TRIPS_MAX * roundTrip
                ? 0
                : (int) Math.ceilDiv(2L * processors * roundTrip, work);
    }

    /// Returns the consents of calls that have not started in time.
    void expire(long now) {
        for (Iterator<Ticket<C>> all = given.iterator(); all.hasNext(); ) {
            Ticket<C> each = all.next();
            if (now - each.consentChanged
                    >= KEPT_NANOS + (each.askedAhead ? each.function.work() + 4 * roundTrip : 0)) {
                giveBack(each);
                all.remove();
            }
        }
    }

    /// Reports an idle processor, to twice as many callers each time.
    void offer() {
        for (Object caller : toOffer.stream().limit(offers).toList()) {
            effects.offer(caller);
            toOffer.remove(caller);
            offers++;
        }
    }

    boolean hasOffers() {
        return !toOffer.isEmpty();
    }

    void forget(Object caller) {
        toOffer.remove(caller);
    }
}
