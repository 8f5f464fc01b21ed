package dev.hypha.rollout.spi;

import java.util.Map;
import java.util.Optional;

/// What a running [Step] knows and can store. The methods that store wait while their store is down. They throw an
/// `InterruptedException` if another driver has taken over.
public interface StepContext {

    /// The tenant of the task.
    ///
    /// @return its name
    String tenant();

    /// The idempotency key. It stays the same when another driver repeats the step, and changes with each retry and
    /// rollback.
    ///
    /// @return ASCII without blanks
    String key();

    /// The driver's fencing token. A service should refuse a token below the largest one that it has seen.
    ///
    /// @return larger for each later driver
    long token();

    /// Whether the operator has ordered that the changes of others be overwritten.
    ///
    /// @return false unless the retry or rollback said so
    boolean overwrites();

    /// Makes sure by consensus that this driver is still the leader.
    void confirm() throws InterruptedException;

    /// Stores the state before the change in the checkpoint store. Call it before the first write.
    ///
    /// @param before ignored if an earlier run of this step has stored a snapshot
    void saveSnapshot(byte[] before) throws InterruptedException;

    /// Loads the first snapshot of this step.
    ///
    /// @return empty if it never stored one
    Optional<byte[]> snapshot() throws InterruptedException;

    /// Stores a short text immediately. All steps of the task share the notes, also across retries and rollbacks.
    ///
    /// @param name its name
    /// @param text all notes and outputs of a task together have at most 16,000 characters
    void note(String name, String text) throws InterruptedException;

    /// Reads a note.
    ///
    /// @param name its name
    /// @return the latest text
    Optional<String> note(String name);

    /// The values that steps pass on to later ones. Changes count when the step succeeds, and are part of the
    /// stage's checkpoint. A retry returns to those of its checkpoint, and a rollback has none.
    ///
    /// @return a map that the step may change
    Map<String, String> outputs();

    /// Sets the text that the next heartbeat carries. Any thread may call this.
    ///
    /// @param text such as `3 of 8 tables copied`
    void progress(String text);
}
