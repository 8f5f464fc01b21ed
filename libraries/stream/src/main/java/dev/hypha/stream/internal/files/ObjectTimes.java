package dev.hypha.stream.internal.files;

/// What a scan has found out about the unread events of an object. Times are milliseconds.
///
/// @param earliest the earliest of their times
/// @param disorder the most by which one is behind the latest before it
record ObjectTimes(long earliest, long disorder) {
    /// The events may have any time.
    static final ObjectTimes UNKNOWN = new ObjectTimes(Long.MIN_VALUE, Long.MAX_VALUE);

    /// The latest time that the object can have as a partition, so that none of its remaining events is late.
    ///
    /// @param latest of the events that have been read since the scan
    /// @param allowed the disorder by which event time stays behind each partition
    long bound(long latest, long allowed) {
        if (equals(UNKNOWN) || latest == Long.MIN_VALUE) {
            return earliest;
        }
        return Math.max(earliest, latest - Math.max(0, disorder - allowed));
    }
}
