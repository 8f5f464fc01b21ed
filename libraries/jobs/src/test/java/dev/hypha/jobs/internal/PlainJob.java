package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.security.Identity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The simplest kind of job: a name and an outcome.
///
/// @param name the job's name
/// @param checkpoints the store of its checkpoints
record PlainJob(String name, StoreSettings checkpoints, boolean isEndless) implements JobPlan {
    /// Stores records; has no calls, as no nodes are needed.
    static final JobKind KIND = new Kind();

    /// A driver's report.
    record News(NodeId driver, List<NodeId> workers) implements JobNews {}

    /// The end of a job.
    record Ending(JobState how, String failure) implements JobEnding {}

    PlainJob(String name, StoreSettings checkpoints) {
        this(name, checkpoints, false);
    }

    static PlainJob of(String name) {
        return new PlainJob(name, StoreSettings.IN_MEMORY);
    }

    @Override
    public List<JobPath> paths() {
        return checkpoints.paths();
    }

    @Override
    public String scope(String job) {
        return "plain/" + job;
    }

    @Override
    public JobEnding ended(JobState how, String reason) {
        return new Ending(how, reason);
    }

    private static final class Kind implements JobKind {
        @Override
        public String name() {
            return "graph";
        }

        @Override
        public String noun() {
            return "plain job";
        }

        @Override
        public Question<?> ask(MasterRequest request, Optional<Identity> user) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Call<?> startMaster(StoreSettings settings) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Call<?> admitAhead(String user, boolean startsMaster, List<String> paths) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Call<?> invite(StoreSettings settings) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Call<?> startDriver(DriverId driver, JobPlan plan) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Placement workers(JobPlan plan) {
            return Placement.ANY;
        }

        @Override
        public Call<?> order(DriverId driver, DriverOrder order) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ByteBuffer write(JobRecord job) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (DataOutputStream out = new DataOutputStream(bytes)) {
                out.writeUTF(job.id());
                out.writeUTF(job.plan().name());
                out.writeUTF(job.state().name());
                out.writeInt(job.attempt());
                out.writeInt(job.attemptsBefore());
                out.writeLong(job.submitted().toEpochMilli());
                out.writeUTF(job.end().map(JobEnding::failure).orElse("-"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return ByteBuffer.wrap(bytes.toByteArray());
        }

        @Override
        public JobRecord read(ByteBuffer stored) {
            byte[] bytes = new byte[stored.remaining()];
            stored.duplicate().get(bytes);
            try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
                String id = in.readUTF();
                PlainJob plan = of(in.readUTF());
                JobState state = JobState.valueOf(in.readUTF());
                int attempt = in.readInt();
                int before = in.readInt();
                Instant submitted = Instant.ofEpochMilli(in.readLong());
                String failure = in.readUTF();
                return new JobRecord(
                        id,
                        plan,
                        state,
                        attempt,
                        before,
                        submitted,
                        failure.equals("-") ? Optional.empty() : Optional.of(new Ending(state, failure)),
                        List.of());
            } catch (IOException e) {
                throw new JobException(JobException.Kind.RECORD, "damaged");
            }
        }
    }
}
