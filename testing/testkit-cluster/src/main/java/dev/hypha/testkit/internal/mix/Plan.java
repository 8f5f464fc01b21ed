package dev.hypha.testkit.internal.mix;

import static dev.hypha.testkit.internal.mix.Feature.CANCELS;
import static dev.hypha.testkit.internal.mix.Feature.CHANGED_ARGUMENTS;
import static dev.hypha.testkit.internal.mix.Feature.CHANNELS;
import static dev.hypha.testkit.internal.mix.Feature.CHECKPOINTS;
import static dev.hypha.testkit.internal.mix.Feature.COMPUTING;
import static dev.hypha.testkit.internal.mix.Feature.DEADLINES;
import static dev.hypha.testkit.internal.mix.Feature.DETACHED;
import static dev.hypha.testkit.internal.mix.Feature.FEW_ATTEMPTS;
import static dev.hypha.testkit.internal.mix.Feature.FILES;
import static dev.hypha.testkit.internal.mix.Feature.KEYS;
import static dev.hypha.testkit.internal.mix.Feature.LARGE_ARGUMENTS;
import static dev.hypha.testkit.internal.mix.Feature.LARGE_RESULTS;
import static dev.hypha.testkit.internal.mix.Feature.LONG;
import static dev.hypha.testkit.internal.mix.Feature.NESTED;
import static dev.hypha.testkit.internal.mix.Feature.NON_BLOCKING;
import static dev.hypha.testkit.internal.mix.Feature.PRIORITIES;
import static dev.hypha.testkit.internal.mix.Feature.PROCESSORS;
import static dev.hypha.testkit.internal.mix.Feature.RESOURCES;
import static dev.hypha.testkit.internal.mix.Feature.RETRIES;
import static dev.hypha.testkit.internal.mix.Feature.SCOPES;
import static dev.hypha.testkit.internal.mix.Feature.SLEEPING;
import static dev.hypha.testkit.internal.mix.Feature.SPECULATION;
import static dev.hypha.testkit.internal.mix.Feature.TIME_LIMITS;
import static dev.hypha.testkit.internal.mix.Feature.UNINTERRUPTIBLE;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// What one call and its function do. Caller, function and checker each derive it from the call's name.
///
/// @param mix the mix that it is part of
/// @param name such as `7`, or `7/2.1` for the first child of that call's second attempt
/// @param features what it uses
public record Plan(Mix mix, String name, Set<Feature> features) {
    /// The end of the name of a child that writes to its parent's channel.
    static final String WRITER = "writer";

    /// The start of the name of a call that only computes, so that its node learns this of the function.
    public static final String LESSON = "lesson";

    /// The name of the calls that show a scope how quick their function usually is. They report nothing.
    static final String QUICK = "quick";

    /// After about this time, a call with [Feature#SPECULATION] gets its copy.
    private static final Duration UNTIL_COPY = Duration.ofMillis(150);

    private static final int DEPTH_MAX = 2;

    /// Removes the features that do not go together.
    static Plan of(Mix mix, String name, Set<Feature> drawn) {
        if (name.startsWith(LESSON)) {
            return new Plan(mix, name, EnumSet.of(COMPUTING));
        }
        if (name.endsWith(WRITER)) {
            drawn.retainAll(EnumSet.of(PRIORITIES, DEADLINES, CANCELS));
        }
        if (drawn.contains(NON_BLOCKING)) {
            drawn.retainAll(EnumSet.of(NON_BLOCKING, PRIORITIES, DEADLINES, CANCELS, DETACHED, KEYS, SCOPES));
        }
        if (drawn.contains(SPECULATION)) {
            drawn.addAll(EnumSet.of(SCOPES, RETRIES));
            drawn.remove(DETACHED);
        }
        // An attempt of these may run twice, and its children would then share their names.
        boolean mayRepeat = drawn.contains(KEYS)
                || drawn.contains(SPECULATION)
                || (drawn.contains(DETACHED) && drawn.contains(RETRIES));
        if (mayRepeat || name.chars().filter(each -> each == '/').count() >= DEPTH_MAX) {
            drawn.removeAll(EnumSet.of(NESTED, CHANNELS));
        }
        if (drawn.contains(NESTED) || drawn.contains(CHANNELS)) { // it would hold what its children wait for
            drawn.removeAll(EnumSet.of(RESOURCES, PROCESSORS));
        }
        if (!drawn.contains(NESTED)) {
            drawn.remove(UNINTERRUPTIBLE);
        }
        if (!drawn.contains(RETRIES) || drawn.contains(KEYS)) { // the two spawns of a key share their failures
            drawn.remove(FEW_ATTEMPTS);
        }
        if (drawn.contains(DETACHED)) {
            drawn.removeAll(EnumSet.of(CANCELS, SCOPES));
        }
        if (new Plan(mix, name, drawn).isHardToCancel()) { // so a lost cancellation shows
            drawn.add(LONG);
        }
        drawn.remove(drawn.contains(RETRIES) ? COMPUTING : CHECKPOINTS);
        if (drawn.contains(COMPUTING)) {
            drawn.removeAll(EnumSet.of(SLEEPING, LONG, LARGE_ARGUMENTS, LARGE_RESULTS, CHANGED_ARGUMENTS));
        }
        if (drawn.contains(COMPUTING)
                || drawn.contains(KEYS)
                || drawn.contains(DETACHED)
                || drawn.contains(SPECULATION)) {
            drawn.remove(FILES);
        }
        return new Plan(mix, name, drawn);
    }

    /// Whether its cancellation may overtake it, or must pass through a parent that ignores interrupts.
    private boolean isHardToCancel() {
        if (has(DETACHED) || has(NON_BLOCKING) || name.endsWith(WRITER)) {
            return false;
        }
        return has(CANCELS)
                ? has(LARGE_ARGUMENTS)
                : parent().filter(each -> each.has(UNINTERRUPTIBLE) && each.has(CANCELS))
                        .isPresent();
    }

    /// Whether it uses a feature.
    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /// Returns the plan of the call that spawns it.
    public Optional<Plan> parent() {
        int end = name.lastIndexOf('/');
        return end < 0 ? Optional.empty() : Optional.of(mix.plan(name.substring(0, end)));
    }

    /// Whether it is another call, or a descendant of it.
    public boolean isWithin(Plan other) {
        return name.equals(other.name) || name.startsWith(other.name + "/");
    }

    Plan child(int attempt, String which) {
        return mix.plan(name + "/" + attempt + "." + which);
    }

    /// Whether its caller, its deadline, its time limit or the end of its parent may stop it.
    boolean mayBeStopped() {
        return has(CANCELS)
                || has(DEADLINES)
                || has(TIME_LIMITS)
                || has(SCOPES)
                || (!has(DETACHED) && name.contains("/"));
    }

    Duration moment(String purpose) {
        return Mix.moment(mix.random(name, purpose));
    }

    /// A moment for what ends the call. With [Feature#SPECULATION], it often meets the copy.
    Duration end(String purpose) {
        return moment(purpose).plus(delay(purpose));
    }

    /// How much later something happens because of [Feature#SPECULATION].
    Duration delay(String purpose) {
        return has(SPECULATION) ? UNTIL_COPY.multipliedBy(number("delay of " + purpose, 3)) : Duration.ZERO;
    }

    int number(String purpose, int bound) {
        return mix.random(name, purpose).nextInt(bound);
    }

    Duration work() {
        if (has(COMPUTING)
                && (name.startsWith(LESSON)
                        || number("noticed", 2) == 0)) { // nodes do not queue functions that compute for less
            return Duration.ofMillis(20 + number("work", 44));
        }
        if (has(FEW_ATTEMPTS) && has(CHECKPOINTS) && !has(LONG)) { // long enough to meet a drain
            return Duration.ofMillis(40);
        }
        return has(LONG) ? Duration.ofMillis(2_500) : has(SLEEPING) || has(COMPUTING) ? moment("work") : Duration.ZERO;
    }

    /// Returns its time with [Feature#DEADLINES].
    public Duration deadline() {
        return allowed("deadline");
    }

    /// Returns the time of an attempt with [Feature#TIME_LIMITS].
    public Duration timeLimit() {
        return allowed("time limit");
    }

    /// Often the time of the work, so that it meets the function's end.
    private Duration allowed(String purpose) {
        return work().isPositive() && number("close " + purpose, 4) == 0 ? work() : end(purpose);
    }

    /// Returns how many attempts its policy allows.
    int attempts() {
        return has(FEW_ATTEMPTS) ? 2 : has(RETRIES) ? 4 : 1;
    }

    /// Returns its policy with [Feature#RETRIES].
    public RetryPolicy retryPolicy() {
        return new RetryPolicy(attempts(), moment("pause"), Duration.ofMillis(100));
    }

    /// Whether it writes to the channel of its parent.
    public boolean isWriter() {
        return name.endsWith(WRITER);
    }

    boolean throwsIn(int attempt) {
        return has(RETRIES) && attempt <= number("failures", has(FEW_ATTEMPTS) ? 5 : 3);
    }

    byte[] argument() {
        return bytes("argument", has(LARGE_ARGUMENTS) ? 120_000 : 16);
    }

    byte[] result() {
        return bytes("result", !has(LARGE_RESULTS) ? 16 : number("huge result", 3) == 0 ? 2_000_000 : 200_000);
    }

    byte[] channelContent() {
        return bytes("channel", 1 << (8 + number("channel size", 9)));
    }

    private byte[] bytes(String purpose, int lengthMax) {
        RandomGenerator random = mix.random(name, purpose);
        byte[] bytes = new byte[random.nextInt(lengthMax / 6, lengthMax)];
        for (int i = 0; i < bytes.length; i += 1 + bytes.length / 256) { // enough to notice a misplaced chunk
            bytes[i] = (byte) random.nextInt(1, 128);
        }
        return bytes;
    }

    /// Adds the options to a call.
    <R> Call<R> applyTo(Call<R> plain) {
        Call<R> call = has(RESOURCES) ? plain.on(Placement.ANY.requiring(Mix.RESOURCE, 1)) : plain;
        if (has(RETRIES)) {
            RetryPolicy retries = retryPolicy();
            call = has(TIME_LIMITS) ? call.retrying(retries.evenAfterTimeout()) : call.retrying(retries);
        }
        call = has(TIME_LIMITS) ? call.timeLimit(timeLimit()) : call;
        call = has(PROCESSORS) ? call.processors(1) : call;
        call = has(PRIORITIES) ? call.priority(number("priority", 5) - 2) : call;
        call = has(DEADLINES) ? call.within(deadline()) : call;
        return has(KEYS) ? call.idempotencyKey(mix.seed() + "/" + name) : call;
    }
}
