package dev.hypha.stream.internal.operator;

import dev.hypha.DistributedRuntime;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.spi.StateStore;
import java.util.Optional;
import java.util.concurrent.Executor;

/// What the worker provides to an [Operator].
public interface StepContext {
    /// Passes an event to the following steps.
    void emit(Object event, long time);

    /// Passes a whole batch to the following steps.
    void forward(Batch batch);

    /// Counts an event as late or broken, and passes it to the step for those.
    ///
    /// @return whether the program has such a step
    boolean setAside(Object event);

    /// Reports the latest time in a batch of the partition that is being read.
    void observe(long time);

    /// The driver's clock at the start of the round.
    long now();

    /// The number of the round, which also rises across recoveries.
    long round();

    /// The latest time of any event of earlier rounds.
    long latestEvent();

    /// Whether the round may produce more results. The rest follows in the next rounds.
    boolean hasRoom();

    /// The worker's state.
    StateStore store();

    /// Adds an entry to the checkpoint of this round, as if [#store] had it. See [KeyedOperator#beforeCheckpoint].
    void includeInCheckpoint(byte[] key, byte[] value);

    /// Begins a key of this step's state. The key must end with one byte: its partition.
    ByteWriter key(char section);

    /// Reads stored bytes, which an earlier version of the program may have written.
    ByteReader reader(byte[] bytes);

    /// The bytes that this step sends to the owner of a partition at the end of the round.
    ByteWriter mail(int partition);

    /// Whether a worker of the job is of the third release or older. It is known before anything is read.
    boolean hasOldWorkers();

    /// Names the step in messages.
    String label();

    /// Runs work outside the rounds. Such work may only call [#reader] and [#runtime].
    Executor background();

    /// What the job does where releases differ.
    StreamDefaults defaults();

    /// The worker's node, if the job has one.
    Optional<DistributedRuntime> runtime();
}
