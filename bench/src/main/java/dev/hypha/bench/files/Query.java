package dev.hypha.bench.files;

/// What is computed from the access logs. All results are written as JSON Lines.
public enum Query {
    /// The views of each page in each minute.
    COUNT_JSON("count by page and minute, JSON Lines", "json"),
    /// The same from CSV.
    COUNT_CSV("the same over CSV", "csv"),
    /// The views that took at least half a second.
    FILTER("a filter that writes JSON", "json"),
    /// The views in each session of each user.
    SESSIONS("sessions by user", "json"),
    /// [#COUNT_JSON] with all events in one file.
    COUNT_ONE_FILE("the count over one large file", "one");

    /// Times are even and the gap is odd, because engines differ on events that are exactly one gap apart.
    public static final long GAP_MILLIS = 30_001;

    /// What [#FILTER] keeps.
    public static final int SLOW_MILLIS = 500;

    final String title;
    final String folder;

    Query(String title, String folder) {
        this.title = title;
        this.folder = folder;
    }
}
