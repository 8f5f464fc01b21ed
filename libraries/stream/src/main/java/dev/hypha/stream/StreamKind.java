package dev.hypha.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.JobKind;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.JobRecord;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.security.Identity;
import dev.hypha.stream.internal.cluster.Messages;
import dev.hypha.stream.internal.cluster.StreamPlan;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Streams as a kind of job.
final class StreamKind implements JobKind {
    static final StreamKind STREAM = new StreamKind();

    private StreamKind() {}

    /// Listed in `META-INF/services`.
    public static final class Listed implements JobKind.Provider {
        /// For [java.util.ServiceLoader].
        public Listed() {}

        @Override
        public JobKind kind() {
            return STREAM;
        }
    }

    @Override
    public String name() {
        return "stream";
    }

    @Override
    public String noun() {
        return "stream";
    }

    @Override
    public JobKind.Question<?> ask(MasterRequest request, Optional<Identity> user) {
        if (request instanceof MasterRequest.Who) {
            return new JobKind.Question<>(
                    StreamFunctionsCalls.serve(""),
                    answer -> answer.isEmpty()
                            ? new MasterAnswer.Elsewhere(Optional.empty())
                            : Messages.read(answer, MasterAnswer.class));
        }
        String message = Messages.write(request, user.stream().toList());
        return new JobKind.Question<>(
                Messages.isOfClient(request)
                        ? StreamFunctionsCalls.serve(message)
                        : StreamFunctionsCalls.coordinate(message),
                answer -> Messages.read(answer, MasterAnswer.class));
    }

    @Override
    public Call<?> startMaster(StoreSettings settings) {
        return StreamFunctionsCalls.startMaster(Messages.write(settings));
    }

    @Override
    public Call<?> admitAhead(String user, boolean startsMaster, List<String> paths) {
        return StreamFunctionsCalls.admitAhead(user, startsMaster, paths);
    }

    @Override
    public Call<?> invite(StoreSettings settings) {
        return StreamFunctionsCalls.invite(Messages.write(settings));
    }

    @Override
    public Call<?> startDriver(DriverId driver, JobPlan plan) {
        return StreamFunctionsCalls.startDriver(driver, Messages.write(plan)).on(workers(plan));
    }

    @Override
    public Placement workers(JobPlan plan) {
        return ((StreamPlan) plan).staffing().placement();
    }

    @Override
    public Call<?> order(DriverId driver, DriverOrder order) {
        return StreamFunctionsCalls.order(driver, order);
    }

    @Override
    public ByteBuffer write(JobRecord job) {
        return UTF_8.encode(Messages.write(job));
    }

    @Override
    public JobRecord read(ByteBuffer stored) {
        return Messages.read(UTF_8.decode(stored.duplicate()).toString(), JobRecord.class);
    }
}
