package dev.hypha.core.internal.scheduling;

/// Decides for which waiting calls files travel: for the next one of each processor, and for more as long as these are
/// too small to fill a round trip. The others can move without a loss.
final class FileLookahead {
    private static final int CALLS_MIN = 2;
    private static final int CALLS_MAX = 64;
    private static final long BYTES = 2 << 20;

    private FileLookahead() {}

    /// Requests the files of the next calls of a line, and returns the one that is to start next. A call that has its
    /// files passes one that has not, because that may wait for the room of these files.
    ///
    /// @param inTurn the call that would be next without files
    static <C> Ticket<C> nextOf(Line<C> line, Ticket<C> inTurn, int processors) {
        int calls = 0;
        long bytes = 0;
        for (Ticket<C> each : line.tickets) {
            if (calls >= Math.max(CALLS_MIN, processors) && (bytes >= BYTES || calls >= CALLS_MAX)) {
                break;
            }
            calls++;
            line.fetching.add(each);
            bytes += each.files == null ? 0 : Math.min(each.files.request(), BYTES);
        }
        if (!inTurn.waitsForFiles()) {
            return inTurn;
        }
        for (Ticket<C> each : line.fetching) {
            if (!each.waitsForFiles()) {
                return each;
            }
        }
        return line.first();
    }
}
