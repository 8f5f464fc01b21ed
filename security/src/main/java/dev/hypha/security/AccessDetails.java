package dev.hypha.security;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What is known of the object of an [Access] besides its function. The fields `owners`, `signals`, `only-as-step-of`,
/// `paths` and `shows` of a rule are compared with it. Immutable.
public final class AccessDetails {
    /// The details of a plain call.
    public static final AccessDetails NONE = new AccessDetails(List.of(), null, null, null, null);

    private final List<Identity> owner;
    private final @Nullable String signal;
    private final @Nullable String workflow;
    private final @Nullable String path;
    private final @Nullable String shown;

    private AccessDetails(
            List<Identity> owner,
            @Nullable String signal,
            @Nullable String workflow,
            @Nullable String path,
            @Nullable String shown) {
        this.owner = owner;
        this.signal = signal;
        this.workflow = workflow;
        this.path = path;
        this.shown = shown;
    }

    /// The same for work that has an owner.
    ///
    /// @param chain who has submitted the work, and then those who have passed it on
    /// @return the details
    public AccessDetails ownedBy(List<Identity> chain) {
        return new AccessDetails(List.copyOf(chain), signal, workflow, path, shown);
    }

    /// The same for a signal or a message to a durable call of the function.
    ///
    /// @param name the signal's name, or the message's topic
    /// @return the details
    public AccessDetails withSignal(String name) {
        return new AccessDetails(owner, name, workflow, path, shown);
    }

    /// The same for a call that is a step or a compensation.
    ///
    /// @param function the function of its workflow
    /// @return the details
    public AccessDetails asStepOf(String function) {
        return new AccessDetails(owner, signal, function, path, shown);
    }

    /// The same for a job that reads or writes a path.
    ///
    /// @param absolute a path without `..` and symbolic links, or the URL of a bucket's folder
    /// @return the details
    public AccessDetails withPath(String absolute) {
        return new AccessDetails(owner, signal, workflow, absolute, shown);
    }

    /// The same for a value of a durable call that is to be shown.
    ///
    /// @param part `arguments` or `result`
    /// @return the details
    public AccessDetails showing(String part) {
        return new AccessDetails(owner, signal, workflow, path, part);
    }

    /// Who has submitted the work, and then those who have passed it on.
    ///
    /// @return empty if the access concerns no work with a known owner
    public List<Identity> owner() {
        return owner;
    }

    /// The signal or topic that is sent.
    ///
    /// @return empty if nothing is sent
    public Optional<String> signal() {
        return Optional.ofNullable(signal);
    }

    /// The function of the workflow whose step the call is.
    ///
    /// @return empty if the call is no step
    public Optional<String> workflow() {
        return Optional.ofNullable(workflow);
    }

    /// The path that a job uses.
    ///
    /// @return empty if the access concerns no path
    public Optional<String> path() {
        return Optional.ofNullable(path);
    }

    /// The value of a durable call that is to be shown.
    ///
    /// @return empty if none is
    public Optional<String> shown() {
        return Optional.ofNullable(shown);
    }

    /// Describes an access with these details, as text that fits after "may" or "may not".
    ///
    /// @param access the access
    /// @return such as `send 'approval' to shop.Orders.refund`
    public String wish(Access access) {
        if (path != null) {
            return "use the path " + path;
        }
        String wish = signal == null ? access.wish() : "send '" + signal + "' to " + access.functionInWords();
        if (shown != null) {
            wish = "see the " + shown + " of " + access.functionInWords();
        }
        if (workflow != null) {
            return wish + " as a step of " + workflow;
        }
        return owner.isEmpty() || owner.contains(access.caller()) ? wish : wish + " (work of " + owner.getFirst() + ")";
    }
}
