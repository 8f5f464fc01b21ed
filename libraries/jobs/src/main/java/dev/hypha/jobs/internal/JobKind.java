package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.security.Identity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// What the parts that all long jobs share need from one kind of job: the messages that its nodes exchange, and the
/// form in which its records are stored. Both belong to the kind, because nodes of several releases work together.
public interface JobKind {
    /// A request to a node, in the messages of this kind.
    ///
    /// @param call the call that sends it
    /// @param reading reads the answer
    record Question<A>(Call<A> call, Function<A, MasterAnswer> reading) {}

    /// Makes a kind known to the [JobsService]. Listed in `META-INF/services`.
    interface Provider {
        /// The kind.
        JobKind kind();
    }

    /// The name of the kind, such as `graph`. Each kind has its own master, records and slots under this name. So jobs
    /// without an end do not take the slots of the others, and a master of an older release never sees a new kind.
    String name();

    /// What messages call a job of this kind, such as `graph job`.
    String noun();

    /// The full name of one of the kind's functions, such as `serve`.
    default String function(String last) {
        return "dev.hypha." + name() + "." + last;
    }

    /// Sends a request to a master.
    ///
    /// @param user the console's user for whom it is made
    Question<?> ask(MasterRequest request, Optional<Identity> user);

    /// Lets any node decide by [JobRequest#admitAhead].
    Call<?> admitAhead(String user, boolean startsMaster, List<String> paths);

    /// Starts a master on a node.
    Call<?> startMaster(StoreSettings settings);

    /// Makes a node register with the master.
    ///
    /// @param settings the settings with which the node would start a new master
    Call<?> invite(StoreSettings settings);

    /// Starts a driver on any node.
    Call<?> startDriver(DriverId driver, JobPlan plan);

    /// The nodes on which the workers of a job may run.
    Placement workers(JobPlan plan);

    /// Passes an order to a driver.
    Call<?> order(DriverId driver, DriverOrder order);

    /// The stored form of a record.
    ByteBuffer write(JobRecord job);

    /// Reads a stored record.
    ///
    /// @throws JobException if the record is damaged, or of another version
    JobRecord read(ByteBuffer stored);
}
