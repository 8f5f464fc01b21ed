package dev.hypha.durable.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.RetryPolicy;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.Message;
import dev.hypha.durable.internal.data.CodeStamp;
import dev.hypha.spi.StableHash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// One drawn account, with the edits of its code, its bookings and its failures. Thread safe.
///
/// Its law needs no interpreter: each reply is the sum of all bookings that were accepted, whichever code has answered
/// them, and each of those is charged once.
final class EditedAccount {
    final boolean hasCheckpoints;
    final boolean asksAtTop;

    /// Whether a failed attempt runs a step that the next one does not.
    final boolean alertsOfFailures;

    private final long number;
    private final SplittableRandom random;
    private final boolean hasRetryPolicy;
    private final List<Code> releases = new ArrayList<>();
    private final List<Integer> amounts = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private final Set<String> finished = new HashSet<>();
    private final List<String> effects = new ArrayList<>();
    private Code fitting;
    private boolean hasStarted;
    private boolean mayNeverFit;
    private int prints;
    private int answered;
    private int balance;
    private final Set<String> accepted = new HashSet<>();

    /// @param turns after how many it continues as new
    /// @param floor the lowest balance that it accepts
    record Code(int turns, int floor, boolean hasMarker, boolean logs) {}

    EditedAccount(long number) {
        this.number = number;
        this.random = new SplittableRandom(number);
        this.hasCheckpoints = random.nextInt(3) == 0;
        this.asksAtTop = !hasCheckpoints && random.nextBoolean();
        this.alertsOfFailures = number % 3 == 0;
        this.hasRetryPolicy = random.nextBoolean();
        this.fitting = new Code(random.nextInt(3, 8), 0, random.nextInt(3) == 0, random.nextInt(3) == 0);
        releases.add(fitting);
    }

    String id() {
        return String.valueOf(number);
    }

    void submit(Durable durable) {
        durable.submit(
                id(),
                AccountsCalls.account(number, 0)
                        .retrying(
                                hasRetryPolicy
                                        ? new RetryPolicy(99, Duration.ZERO, Duration.ZERO)
                                        : RetryPolicy.NEVER));
    }

    /// Changes one thing, or rolls back to any earlier release.
    synchronized void edit() {
        Code it = releases.getLast();
        deploy(
                switch (random.nextInt(6)) {
                    case 0, 1 -> new Code(random.nextInt(1, 8), it.floor, it.hasMarker, it.logs);
                    case 2 -> new Code(it.turns, 3 * random.nextInt(-2, 2), it.hasMarker, it.logs);
                    case 3 -> new Code(it.turns, it.floor, !it.hasMarker, it.logs);
                    case 4 -> new Code(it.turns, it.floor, it.hasMarker, !it.logs);
                    default -> releases.get(random.nextInt(releases.size()));
                });
    }

    /// Goes back to the last code with which it was not blocked.
    synchronized void rollBack() {
        deploy(fitting);
    }

    /// The stamp that a history would have with the class files of the current version.
    synchronized String stamp() {
        return new CodeStamp(
                        CodeStamp.Basis.BEGUN, StableHash.of(releases.getLast().toString()))
                .write();
    }

    private void deploy(Code code) {
        releases.add(code);
        hasStarted = false;
    }

    void book(Durable durable) {
        int amount;
        String key;
        synchronized (this) {
            amount = random.nextInt(-4, 6);
            key = String.valueOf(amounts.size());
            amounts.add(amount);
            if (random.nextInt(8) == 0) {
                failing.add(key);
            }
        }
        assertTrue(durable.send(id(), Accounts.TOPIC, key, amount), this::toString);
    }

    synchronized Code started() {
        hasStarted = true;
        return releases.getLast();
    }

    synchronized int nextPrint() {
        return prints++;
    }

    synchronized void did(String what) {
        effects.add(what);
    }

    synchronized void finished(String key) {
        if (failing.remove(key)) {
            throw new IllegalStateException("as drawn");
        }
        finished.add(key);
    }

    /// Whether it has done all its bookings and waits for the next, or is blocked. It retries a dead letter.
    boolean rests(Durable durable) {
        boolean isDone;
        synchronized (this) {
            if (!hasStarted) { // its status may still be that of the last release
                return false;
            }
            isDone = finished.contains(String.valueOf(amounts.size() - 1));
        }
        CallStatus status = durable.operator().describe(id()).orElseThrow().status();
        if (status.state() == CallState.FAILED) {
            assertTrue(status.reason().contains("as drawn"), () -> this + ": " + status.reason());
            mayNeverFit |= hasCheckpoints; // from the top, it meets what the code of several releases has written
            durable.operator().retry(id());
            return false;
        } else if (status.reason().contains("is blocked")) {
            synchronized (this) {
                assertFalse(releases.getLast().equals(fitting) && !mayNeverFit, () -> this + ": " + status.reason());
            }
            return true;
        } else if (isDone && status.reason().contains("awaits a message")) {
            synchronized (this) {
                fitting = releases.getLast();
            }
            return true;
        }
        return false;
    }

    /// Checks the law while it rests.
    synchronized void check(Durable durable) throws InterruptedException {
        for (; finished.contains(String.valueOf(answered)); answered++) {
            String key = String.valueOf(answered);
            int amount = amounts.get(answered);
            try {
                Optional<Integer> reply = durable.ask(
                                id(), Accounts.TOPIC, key, amount, Accounts.Receipt.class, Duration.ZERO)
                        .map(Accounts.Receipt::balance);
                balance += amount;
                accepted.add(key);
                assertEquals(Optional.of(balance), reply, () -> "the reply to " + key + " of " + this);
            } catch (DurableException e) {
                assertEquals(Message.REFUSED, e.code(), e::getMessage);
                assertTrue(e.getMessage().endsWith("the balance is " + balance), () -> e + " in " + this);
            }
        }
        for (int each = 0; each < answered; each++) {
            String key = String.valueOf(each);
            assertEquals(
                    accepted.contains(key) ? 1 : 0,
                    Collections.frequency(effects, "charge " + key),
                    () -> "the charges of " + key + " of " + this);
        }
        assertEquals(Set.copyOf(effects).size(), effects.size(), this::toString);
    }

    @Override
    public synchronized String toString() {
        return "seed " + number + (hasCheckpoints ? " with checkpoints" : "")
                + (asksAtTop ? " with an early marker" : "") + (hasRetryPolicy ? " with retries" : "")
                + (alertsOfFailures ? " with alerts" : "") + ": " + releases
                + " for " + amounts + " has " + effects;
    }
}
