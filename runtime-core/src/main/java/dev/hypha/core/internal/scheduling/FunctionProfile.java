package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// What one node has learned about the processor time of a function's calls, which is called their work.
///
/// Calls of a function that is not known to compute run without a [Usage], and only samples show that they compute.
/// From then on each call is measured, until a row of them was light. Only the public methods that a call uses
/// before it asks the queue are thread-safe.
public final class FunctionProfile {
    /// A call with less work is short.
    static final long SHORT_NANOS = MILLISECONDS.toNanos(20);

    /// With less work, a queue would cost more than it gains.
    static final long WORK_MIN_NANOS = MICROSECONDS.toNanos(200);

    /// The same for a call that mostly waits, as it keeps its processor until the next sample.
    private static final long WORK_BESIDE_WAITS_MIN_NANOS = MILLISECONDS.toNanos(5);

    /// With a smaller part of a processor, a call is rather queued than running.
    private static final double CROWDED_SHARE = 0.5;

    private static final int LIGHT_ROW = 16;

    /// The first calls load classes, so the quickest of this many counts.
    private static final int FIRST_ROUNDS = 3;

    /// One in so many calls may seem to compute only because its thread has stood still, as in a collection.
    private static final int CALLS_PER_OUTLIER = 64;

    private static final int OUTLIERS_MAX = 8;

    private static final int AVERAGED_CALLS = 8;
    private static final int MEAN_CALLS_MAX = 128;
    private static final int SAMPLES_IN_ROW_MAX = 25;

    public final ConcurrencyLimit limit;
    public final QuickCalls quick;
    final String name;
    final boolean isPooled;
    final Turns turns;

    // Kept by the CallQueue.
    int load;
    int active;
    int waiting;
    int exempt;
    long lastStartNanos;
    boolean hasWarned;

    /// Whether this tick has found calls waiting whose function descends from this one.
    boolean childrenWait;

    /// The functions whose calls have spawned calls of this one on this node.
    private final Set<FunctionProfile> parents = ConcurrentHashMap.newKeySet();

    /// Whether one of its calls has spawned a child.
    private volatile boolean isParent;

    /// Whether its parents may wait for calls of other trees, which they must then not hold back.
    private volatile boolean isShared;

    private final boolean background;
    private final LongAdder calls = new LongAdder();
    private volatile boolean computes;
    private volatile long crowdedNanos;

    private long work;
    private long workAfterWait;
    private int rounds;
    private long roundEnd;
    private int lightRow;
    private long meanWork;
    private int meanCalls;

    /// How many more calls must compute before their work after a wait counts as usual.
    private int outliersLeft;

    private long callsAtLastHeavy;

    /// The part of the calls that still compute at their first sample.
    private double stillComputing = 1;

    private long lastSample = Long.MIN_VALUE;
    private int samplesInRow;
    private long sampledWork;
    private long callsBeforeRow;

    /// @param background whether its calls never wait for a processor, as those of Hypha's libraries, which need each
    ///     other
    /// @param pooled whether they run on platform threads
    public FunctionProfile(String name, boolean background, boolean pooled) {
        this.name = name;
        this.isPooled = pooled;
        this.computes = pooled && !background; // no carriers would limit its first batch
        this.background = background;
        this.limit = new ConcurrencyLimit(this);
        this.turns = new Turns(limit);
        this.quick = new QuickCalls(limit, !background);
    }

    /// Whether its calls must ask the [CallQueue] for a processor.
    public boolean computes() {
        return computes;
    }

    /// Whether its calls need only a slot.
    public boolean isQuick() {
        return !computes && !quick.needTurns();
    }

    /// Notes that a call spawns a child.
    ///
    /// @param child the function of that child; null if this node lacks it
    public void spawnsChild(@Nullable FunctionProfile child) {
        if (child != null && !child.parents.contains(this)) {
            child.parents.add(this);
        }
        if (!isParent) {
            quick.neverPileUp();
            isParent = true;
        }
    }

    /// Tells the functions above this one, at any distance, that its calls wait.
    void holdUpParents() {
        for (FunctionProfile each : parents) {
            if (!each.childrenWait) {
                each.childrenWait = true;
                each.holdUpParents();
            }
        }
    }

    /// Ends what [#holdUpParents] has told them.
    void releaseParents() {
        for (FunctionProfile each : parents) {
            if (each.childrenWait) {
                each.childrenWait = false;
                each.releaseParents();
            }
        }
    }

    /// Whether its calls count for the limit while they wait for their children.
    public boolean countsParents() {
        return !isShared && !background;
    }

    boolean isParent() {
        return isParent;
    }

    /// Notes that a nested call waits for the outcome of another one with its idempotency key.
    public void sharesOutcomes() {
        isShared = true;
    }

    boolean isShared() {
        return isShared;
    }

    /// Counts a call that begins unmeasured.
    public void countCall() {
        calls.increment();
    }

    /// Assumes that the function computes, unless its calls have shown something else.
    public void expectComputing() {
        if (rounds == 0) {
            foundComputing();
        }
    }

    /// Takes a sample in which unmeasured calls computed. This also finds calls that are too short to be seen
    /// twice.
    ///
    /// @param number counts all samples of the node
    /// @param nanos the processor time of these calls since the last sample
    public void sampled(long number, long nanos, int computing, int begun) {
        if (number != lastSample + 1 || samplesInRow == SAMPLES_IN_ROW_MAX) {
            samplesInRow = 0;
            sampledWork = 0;
            callsBeforeRow = calls.sum();
        }
        lastSample = number;
        if (samplesInRow++ == 0 || computes) {
            return;
        }
        sampledWork += nanos;
        long each = sampledWork / (calls.sum() - callsBeforeRow + begun);
        if (!isLight(each, 2 * computing < begun)) {
            if (rounds == 0 && calls.sum() - begun >= LIGHT_ROW) { // it has been quick until now
                rounds = FIRST_ROUNDS;
                work = Math.min(each, SHORT_NANOS / 2);
            }
            foundComputing();
        }
    }

    private static boolean isLight(long nanos, boolean mostlyWaits) {
        return nanos < (mostlyWaits ? WORK_BESIDE_WAITS_MIN_NANOS : WORK_MIN_NANOS);
    }

    void foundComputing() {
        lightRow = 0;
        computes = !background;
    }

    /// Takes the time since the last tick.
    void countCrowding(long nanos, int processors) {
        double share = (double) processors * Usage.PROCESSOR / Math.max(1, load);
        if (share < CROWDED_SHARE) {
            crowdedNanos = crowdedNanos() + (long) (nanos * (1 - share));
        }
    }

    /// A clock that runs while calls which have begun wait for a processor, because far too many of this function
    /// compute. Thread-safe.
    public long crowdedNanos() {
        return crowdedNanos;
    }

    void firstSample(boolean computing) {
        stillComputing += ((computing ? 1 : 0) - stillComputing) / AVERAGED_CALLS;
    }

    /// Learns from a call that waits for the first time, because it may not end for days.
    void beginsToWait(long used) {
        if (isLight(used + workAfterWait(), true)) {
            light(used);
        }
    }

    void ended(long used, long usedAfterWait, long began, long now) {
        meanCalls = Math.min(meanCalls + 1, MEAN_CALLS_MAX);
        meanWork += (used - meanWork) / meanCalls;
        if (rounds >= FIRST_ROUNDS) {
            work += (used - work) / AVERAGED_CALLS;
            workAfterWait += (usedAfterWait - workAfterWait) / AVERAGED_CALLS;
        } else if (rounds == 0 || began - roundEnd >= 0) {
            work = rounds == 0 ? used : Math.min(work, used);
            workAfterWait = Math.min(work, usedAfterWait);
            roundEnd = now;
            rounds++;
        }
        if (isLight(used, 2 * used < now - began)) {
            light(used);
        } else {
            heavy();
        }
    }

    private void heavy() {
        lightRow = 0;
        long unmeasured = calls.sum() - callsAtLastHeavy;
        callsAtLastHeavy += unmeasured;
        outliersLeft = Math.clamp(outliersLeft - 1 + unmeasured / CALLS_PER_OUTLIER, 0, OUTLIERS_MAX);
    }

    private void light(long used) {
        if (++lightRow == LIGHT_ROW) {
            computes = false;
            work = used;
            workAfterWait = 0;
            meanCalls = 0;
            rounds = FIRST_ROUNDS;
        }
    }

    public boolean isBackground() {
        return background;
    }

    /// The usual work of a call; 0 before one has ended.
    long work() {
        return work;
    }

    /// The part of that work which a call does after it has waited, but at most the time of that wait.
    long workAfterWait() {
        return outliersLeft > 0 ? 0 : workAfterWait;
    }

    /// The mean work of many calls, which is steady enough to scale a cluster by.
    ///
    /// @param running the least work of the calls that run; it counts as one more call if it is above the mean
    long meanWork(long running) {
        return meanWork + Math.max(0, running - meanWork) / (meanCalls + 1);
    }

    /// The work in a time at whose end no sample was taken.
    long likelyWork(long nanos) {
        return (long) (nanos * stillComputing);
    }

    boolean isShort() {
        return !computes || (rounds > 0 && work < SHORT_NANOS);
    }

    /// Whether nothing shows that its calls take longer than a time. Only quick ones run without turns, and unmeasured.
    boolean endsWithin(long nanos, long now) {
        return quick.needTurns() ? limit.endWithin(nanos, now) : !background;
    }

    /// Whether more than its first calls were long.
    boolean isSurelyLong() {
        return rounds >= FIRST_ROUNDS && !isShort();
    }

    /// Whether its calls are likely to free their processors before they end.
    boolean oftenWaits() {
        return stillComputing < 0.9;
    }

    /// Whether nearly all of its calls wait at their first sample, as those do that run a program.
    boolean waitsAtOnce() {
        return stillComputing < 0.1;
    }

    /// What a new call counts. Less than a processor makes up for the time until a sample finds it waiting.
    int newWeight() {
        return !computes ? 0 : isShort() && oftenWaits() ? Usage.PROCESSOR / 2 : Usage.PROCESSOR;
    }
}
