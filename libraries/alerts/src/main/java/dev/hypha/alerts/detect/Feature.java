package dev.hypha.alerts.detect;

import java.util.List;

/// One way to look at the latest points of a series. Each is compared only with its own past, so none needs a model of
/// the noise.
enum Feature {
    VALUE(Reach.POINT, Kind.LEVEL),
    MEAN_4(Reach.SHORT, Kind.LEVEL),
    MEAN_16(Reach.MEDIUM, Kind.LEVEL),
    MEAN_64(Reach.LONG, Kind.LEVEL),
    /// A median shows the base of a series whose means are made by its bursts.
    MEDIAN_31(Reach.MEDIUM, Kind.LEVEL),
    MEAN_OF_MEDIANS(Reach.LONG, Kind.LEVEL),
    /// The distance from the median of the five points before.
    JUMP(Reach.POINT, Kind.CHANGE),
    /// The distance from the expected value.
    DEVIATION(Reach.POINT, Kind.CHANGE),
    DEVIATION_4(Reach.SHORT, Kind.CHANGE),
    DEVIATION_16(Reach.MEDIUM, Kind.CHANGE),
    /// The distance from the same time of earlier days.
    DAILY(Reach.POINT, Kind.DAILY),
    DAILY_4(Reach.SHORT, Kind.DAILY),
    DAILY_16(Reach.MEDIUM, Kind.DAILY),
    DAILY_64(Reach.LONG, Kind.DAILY),
    /// The mean distance between neighbours.
    ROUGHNESS_16(Reach.MEDIUM, Kind.TEXTURE),
    ROUGHNESS_64(Reach.LONG, Kind.TEXTURE),
    /// The negative logarithm of the roughness, which rises when a series stops moving.
    CALM_32(Reach.LONG, Kind.RATIO);

    static final List<Feature> ALL = List.of(values());

    /// How many points a feature looks back.
    enum Reach {
        POINT(8),
        SHORT(16),
        MEDIUM(40),
        LONG(100);

        /// For how many points after an event a feature may still show it.
        final int echo;

        Reach(int echo) {
            this.echo = echo;
        }

        /// Its place in arrays.
        @SuppressWarnings("EnumOrdinal") // the arrays are never stored
        int index() {
            return ordinal();
        }
    }

    /// What a feature measures.
    enum Kind {
        LEVEL(0),
        CHANGE(0),
        DAILY(0.7),
        TEXTURE(0),
        RATIO(2);

        /// What its surprises gain, because they seldom come by chance.
        final double weight;

        Kind(double weight) {
            this.weight = weight;
        }

        /// Whether low values are unusual too.
        boolean hasTwoSides() {
            return this == LEVEL || this == CHANGE || this == DAILY;
        }
    }

    final Reach reach;
    final Kind kind;

    Feature(Reach reach, Kind kind) {
        this.reach = reach;
        this.kind = kind;
    }

    /// Its place in arrays.
    @SuppressWarnings("EnumOrdinal") // the arrays are never stored
    int index() {
        return ordinal();
    }

    /// Whether a second outstanding peak is an incident too. A harmless burst gives these two such peaks.
    boolean findsRepeats() {
        return this != JUMP && this != MEDIAN_31;
    }

    /// Whether it depends on what earlier days had, if the series has a daily rhythm.
    boolean needsEarlierDays() {
        return kind == Kind.DAILY || (kind == Kind.CHANGE && this != JUMP);
    }
}
