package dev.hypha.graph.internal.cluster;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.JobKind;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.JobRecord;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.security.Identity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Graph jobs, as the parts that all jobs share see them.
public final class GraphKind implements JobKind {
    /// The only instance.
    public static final GraphKind GRAPH = new GraphKind();

    private GraphKind() {}

    /// Listed in `META-INF/services`.
    public static final class Listed implements JobKind.Provider {
        /// For [java.util.ServiceLoader].
        public Listed() {}

        @Override
        public JobKind kind() {
            return GRAPH;
        }
    }

    @Override
    public String name() {
        return "graph";
    }

    @Override
    public String noun() {
        return "graph job";
    }

    @Override
    public Question<?> ask(MasterRequest request, Optional<Identity> user) {
        Call<GraphAnswer> call =
                switch (GraphRequest.of(request, user.map(Identity::uri).orElse(null))) {
                    case GraphRequest.OfClient it -> JobFunctionsCalls.serve(GraphRequest.PROTOCOL, it);
                    case GraphRequest.OfNode it -> JobFunctionsCalls.coordinate(GraphRequest.PROTOCOL, it);
                };
        return new Question<>(call, GraphAnswer::read);
    }

    @Override
    public Call<Void> startMaster(StoreSettings settings) {
        return JobFunctionsCalls.startMaster(GraphPlan.settings(settings));
    }

    @Override
    public Call<?> admitAhead(String user, boolean startsMaster, List<String> paths) {
        return JobFunctionsCalls.admitAhead(user, startsMaster, paths);
    }

    @Override
    public Call<?> invite(StoreSettings settings) {
        return JobFunctionsCalls.invite(GraphPlan.settings(settings));
    }

    @Override
    public Call<?> startDriver(DriverId driver, JobPlan plan) {
        return JobFunctionsCalls.startDriver(driver, GraphPlan.spec(plan));
    }

    @Override
    public Placement workers(JobPlan plan) {
        String selector = GraphPlan.spec(plan).execution().selector();
        return selector.isEmpty() ? Placement.ANY : Placement.selecting(selector);
    }

    @Override
    public Call<?> order(DriverId driver, DriverOrder order) {
        return JobFunctionsCalls.order(driver, order);
    }

    @Override
    public ByteBuffer write(JobRecord job) {
        return RecordFormat.write(job);
    }

    @Override
    public JobRecord read(ByteBuffer stored) {
        return RecordFormat.read(stored);
    }
}
