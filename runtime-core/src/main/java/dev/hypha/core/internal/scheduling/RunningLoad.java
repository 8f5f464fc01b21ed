package dev.hypha.core.internal.scheduling;

/// Adds up what the running calls of a node take, and says whether another call fits beside them.
///
/// Long calls share the processors. Each short function has all of them again, so that it never waits behind long
/// calls; the operating system then shares the time. Calls of libraries and abandoned ones leave at least one
/// processor, because they may never end.
final class RunningLoad {
    enum Kind {
        SHORT,
        LONG,
        BACKGROUND
    }

    /// What one call adds.
    record Part(Kind kind, int weight, boolean active) {
        static final Part NONE = new Part(Kind.SHORT, 0, false);
    }

    private final int capacity;
    private int ofShort;
    private int ofLong;
    private int ofBackground;
    private int ofPulled;
    private int active;
    private int onCarriers;

    RunningLoad(int processors) {
        this.capacity = processors * Ticket.PROCESSOR;
    }

    /// Counts a call as it is now.
    void count(Ticket<?> ticket) {
        Kind kind = ticket.abandoned || ticket.function.isBackground()
                ? Kind.BACKGROUND
                : ticket.isShort() ? Kind.SHORT : Kind.LONG;

        remove(ticket);
        ticket.counted = new Part(kind, ticket.weight(), ticket.isActive());
        add(ticket, 1);
    }

    void remove(Ticket<?> ticket) {
        add(ticket, -1);
        ticket.counted = Part.NONE;
    }

    private void add(Ticket<?> ticket, int sign) {
        Part part = ticket.counted;
        int weight = sign * part.weight;
        switch (part.kind) {
            case SHORT -> ofShort += weight;
            case LONG -> ofLong += weight;
            case BACKGROUND -> ofBackground += weight;
        }
        if (part.kind != Kind.BACKGROUND) {
            ticket.function.load += weight;
            ticket.function.active += part.active ? sign : 0;
            ofPulled += ticket.terms.pulled() ? weight : 0;
        }

        active += part.active ? sign : 0;
        onCarriers += part.active && !ticket.function.isPooled() ? sign : 0;
    }

    /// How many more long calls of a weight fit.
    int roomForLong(int weight) {
        return Math.max(ofLong == 0 ? 1 : 0, (capacity - ofLong - ofBackground) / weight);
    }

    boolean hasRoomForShort(FunctionProfile function) {
        return function.load + function.newWeight() <= capacity;
    }

    /// Whether a call starts whatever the long calls take.
    boolean letsPass(Ticket<?> ticket) {
        return !ticket.isDeclared() && letsPass(ticket.function, ticket.terms.pulled());
    }

    /// A function that may turn out to be short gets one call at a time. So do pulled calls, which cannot take turns.
    boolean letsPass(FunctionProfile function, boolean pulled) {
        return function.isShort()
                ? hasRoomForShort(function)
                : (!function.isSurelyLong() && function.load == 0) || (pulled && ofPulled == 0);
    }

    boolean hasIdleProcessor() {
        return ofShort + ofLong == 0 || ofShort + ofLong + ofBackground + Ticket.PROCESSOR <= capacity;
    }

    /// The number of calls that compute, or are about to.
    int active() {
        return active;
    }

    int onCarriers() {
        return onCarriers;
    }
}
