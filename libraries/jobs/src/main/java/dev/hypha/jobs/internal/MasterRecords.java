package dev.hypha.jobs.internal;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.internal.BugRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The records of jobs in a master's store, together with the master's term. The effects that a [Master] requests are
/// stored in order; effects that must follow are held back until then.
///
/// The term is checked before each write, so that records of a later master are not overwritten. It is also checked
/// after each write, so that no record is acknowledged that a later master may have missed when it read the store.
/// Not thread safe.
final class MasterRecords {
    private static final Logger LOG = LoggerFactory.getLogger(MasterRecords.class);

    private static final String PART = "job";

    /// Each request to a bucket costs money. A change of a record checks the term anyway.
    private static final Duration PAID_CHECK_PERIOD = Duration.ofSeconds(5);

    private final CheckpointStore store;
    private final StoreSettings settings;
    private final JobKind kind;
    private final String scope;
    private final Leadership leadership;
    private final long term;
    private long checkedNanos = System.nanoTime();
    private boolean hasWarned;

    /// The effects in order; those after a record that cannot be stored yet wait for it.
    private final Queue<MasterEffect> unsaved = new ArrayDeque<>();

    private final Queue<MasterEffect> ready = new ArrayDeque<>();

    /// Whether something was stored since the term was last checked.
    private boolean changed;

    private volatile boolean outdone;

    /// Begins a term.
    ///
    /// @param settings the settings with which the store was opened
    /// @param kind defines the stored form of records
    MasterRecords(CheckpointStore store, StoreSettings settings, JobKind kind, Leadership leadership) {
        this.store = store;
        this.settings = settings;
        this.kind = kind;
        this.scope = kind.name() + "-master/jobs";
        this.leadership = leadership;
        this.term = leadership.begin();
    }

    long term() {
        return term;
    }

    /// Reads all records. Damaged ones are skipped.
    ///
    /// @throws CheckpointException if the store fails: its records must not be taken for lost
    List<JobRecord> all() {
        List<JobRecord> records = new ArrayList<>();
        for (String job : store.scopes(scope)) {
            for (CheckpointKey key : store.list(job)) {
                try {
                    store.load(key).map(kind::read).ifPresent(records::add);
                } catch (CheckpointException e) {
                    if (e.kind() != Kind.CORRUPT) {
                        throw e;
                    }
                    LOG.warn("the job of {} is skipped: {}", key, e.getMessage());
                } catch (RuntimeException e) {
                    LOG.warn("the job of {} is skipped: {}", key, e.toString());
                }
            }
        }
        return records;
    }

    private CheckpointKey key(String job) {
        return new CheckpointKey(scope + "/" + job, 0, PART);
    }

    /// Stores the given effects, and those that could not be stored before.
    ///
    /// @return whether all are stored; also false if another master leads
    boolean store(List<MasterEffect> wanted) {
        unsaved.addAll(wanted);
        try {
            while (!unsaved.isEmpty() && !outdone) {
                perform(unsaved.element());
                unsaved.remove();
            }
            confirm();
        } catch (RuntimeException e) {
            LOG.warn("the records of jobs cannot be stored now, and wait: {}", e.toString());
        }
        return unsaved.isEmpty() && !changed && !outdone;
    }

    /// Whether [#ready] would return anything.
    boolean isReady() {
        return !ready.isEmpty();
    }

    /// Returns the effects that can be performed, now that the records before them are stored.
    List<MasterEffect> ready() {
        List<MasterEffect> now = outdone ? List.of() : List.copyOf(ready);
        ready.clear();
        return now;
    }

    /// Whether another master is known to have begun a later term.
    boolean isOutdone() {
        return outdone;
    }

    /// Checks the term. Called by one thread, which needs no lock.
    void check() {
        long now = System.nanoTime();
        if (settings.store().equals("s3") && now - checkedNanos < PAID_CHECK_PERIOD.toNanos()) {
            return;
        }
        checkedNanos = now;
        try {
            look();
            hasWarned = false;
        } catch (RuntimeException e) {
            if (!hasWarned) {
                LOG.warn("it is unknown whether this node still leads jobs: {}", e.toString());
            }
            hasWarned = true;
        }
    }

    private void look() {
        if (!leadership.holds(term)) {
            outdone = true;
        }
    }

    private void perform(MasterEffect effect) {
        switch (effect) {
            case MasterEffect.Save(JobRecord job) -> change(job.id(), () -> store.save(key(job.id()), kind.write(job)));
            case MasterEffect.Forget(String job, JobPlan plan) -> change(job, () -> forget(job, plan));
            case MasterEffect.Start _, MasterEffect.Send _ -> {
                confirm();
                ready.add(effect);
            }
        }
    }

    private void change(String job, Runnable step) {
        if (!changed) {
            look();
        }
        if (outdone) {
            return;
        }
        changed = true;
        try {
            step.run();
        } catch (CheckpointException e) {
            if (e.kind() != Kind.TOO_LARGE && e.kind() != Kind.CORRUPT) {
                throw e;
            }
            LOG.error("the record of the job {} can never be stored, and is dropped: {}", job, e.getMessage());
        } catch (RuntimeException e) {
            BugRecord.caught("storing the record of a job", e);
            LOG.error("the record of the job {} can never be stored, and is dropped", job, e);
        }
    }

    private void confirm() {
        if (changed) {
            look();
            changed = false;
        }
    }

    /// Deletes the checkpoints of a forgotten job, as far as they are in this store. The job cannot be resumed,
    /// so nobody needs them.
    private void forget(String job, JobPlan plan) {
        if (!plan.isEndless() && plan.checkpoints().equals(settings)) {
            try {
                new CheckpointCatalog(store, plan.scope(job)).discardEverything();
            } catch (CheckpointException e) {
                LOG.warn("checkpoints of the forgotten job {} stay: {}", job, e.getMessage());
            }
        }
        store.delete(List.of(key(job)));
    }
}
