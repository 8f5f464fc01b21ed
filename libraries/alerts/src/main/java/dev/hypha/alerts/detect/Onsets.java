package dev.hypha.alerts.detect;

import java.util.Arrays;

/// Tells the start of an event from its rest. Many features notice one event, the slow ones later and for longer. Only
/// the first is news, and after it only a much greater surprise.
final class Onsets {
    /// A side that stays above this is still showing its event.
    private static final double WARM = 0;

    /// By which factor a surprise must pass the known one to be news: while that is modest, once it is high, and after
    /// the event was accepted.
    private static final double WORSE = 1.35;

    private static final double FAR_WORSE = 4;
    private static final double WORSE_THAN_ACCEPTED = 1.7;

    private static final int SIDES = Side.ALL.size();

    private final float[] ownLevels = new float[SIDES];
    private final byte[] ownEchoes = new byte[SIDES];

    /// The sides that show a level which was accepted. They are ignored until they have got used to it.
    private final boolean[] stale = new boolean[SIDES];

    /// For falling and for rising levels: for how many more points an accepted move counts as going on.
    private final int[] drifts = new int[2];

    private final double[] sharedLevels = new double[Feature.Reach.values().length];
    private int sinceEvent = Feature.Reach.LONG.echo;

    /// Takes the surprise of a side at the current point, and says whether it is news.
    boolean isNews(Side side, double surprise) {
        int i = side.index();
        Feature.Reach reach = side.feature().reach;
        double own = ownEchoes[i] > 0 ? ownLevels[i] : Surprise.NONE;
        double known = Math.max(own, sinceEvent < reach.echo ? sharedLevels[reach.index()] : Surprise.NONE);
        if (side.feature().kind == Feature.Kind.LEVEL && surprise > Surprise.NONE) {
            int direction = (side.sign() + 1) / 2;
            // The rest of a drift is no news, whichever feature it reaches next.
            drifts[direction] = stale[i] && reach == Feature.Reach.LONG ? Feature.Reach.POINT.echo : drifts[direction];
            stale[i] |= drifts[direction] > 0;
        }
        if (surprise > WARM || (stale[i] && surprise > Surprise.NONE)) {
            ownLevels[i] = (float) known;
            ownEchoes[i] = (byte) reach.echo;
        } else if (ownEchoes[i] > 0 && --ownEchoes[i] == 0) {
            stale[i] = false;
        }
        if (stale[i]) {
            // Slower features still rise after a level has stopped doing so.
            return side.feature() == Feature.VALUE && surprise > WORSE_THAN_ACCEPTED * Math.max(known, Surprise.ALERT);
        }
        if (known < Surprise.ALERT) {
            return surprise >= Surprise.ALERT || surprise > known + 1;
        }
        return surprise > known * (known < 2 * Surprise.ALERT ? WORSE : FAR_WORSE);
    }

    /// Ends a point.
    ///
    /// @param surprise the greatest that was reported or excused at this point
    /// @param lasts whether an earlier event goes on
    void endPoint(double surprise, boolean lasts) {
        Arrays.setAll(drifts, i -> Math.max(0, drifts[i] - 1));
        sinceEvent = Math.min(sinceEvent + 1, Feature.Reach.LONG.echo);
        if (surprise > WARM || lasts) {
            for (Feature.Reach reach : Feature.Reach.values()) {
                int i = reach.index();
                sharedLevels[i] = sinceEvent < reach.echo ? Math.max(sharedLevels[i], surprise) : surprise;
            }
            sinceEvent = 0;
        }
    }

    /// Takes what a side shows now for known, as long as it goes on.
    void excuse(Side side, double surprise) {
        int i = side.index();
        ownLevels[i] = (float) Math.max(Surprise.ALERT, Math.max(surprise, ownEchoes[i] > 0 ? ownLevels[i] : 0));
        ownEchoes[i] = (byte) side.feature().reach.echo;
    }

    boolean isStale(Side side) {
        return stale[side.index()];
    }

    /// Ignores the sides that compare levels with the past, as long as they show the current event.
    void accept() {
        for (Side side : Side.ALL) {
            stale[side.index()] = ownEchoes[side.index()] > 0 && side.feature().kind != Feature.Kind.CHANGE;
        }
    }
}
