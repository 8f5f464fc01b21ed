package dev.hypha.alerts.detect;

/// What a [Detector] says of one point.
///
/// @param score from 0 to 1; at least [#ALERT_SCORE] only where an incident begins or becomes much worse. Equal scores
///     of different series are about equally rare
/// @param expected the value that was expected
/// @param low the lower end of the expected range
/// @param high its upper end. A rare value outside the range is no incident, and a series can be unusual within it,
///     for example by being flat
/// @param phase whether the point belongs to an incident
public record Assessment(double score, double expected, double low, double high, Phase phase) {
    /// The score at which an incident begins.
    public static final double ALERT_SCORE = 0.5;

    /// The place of a point among incidents.
    public enum Phase {
        /// The detector has seen too few points to judge.
        LEARNING,
        /// There is no incident.
        USUAL,
        /// An incident begins.
        BEGINS,
        /// The incident goes on.
        LASTS,
        /// The point looks usual, but too few have done so to end the incident.
        FADES
    }

    /// Whether an incident is open.
    ///
    /// @return true from its first point until it has ended or was accepted as the new normal
    public boolean isIncident() {
        return phase != Phase.LEARNING && phase != Phase.USUAL;
    }
}
