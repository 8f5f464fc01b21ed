package dev.hypha.units.internal;

import dev.hypha.TaskContext;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.units.UnitException;
import java.util.List;
import java.util.Optional;

/// Decides and records the changes of units. The caller of each has passed the right of its function in
/// [UnitsLibrary], which a team that only uses `hypha run` has too.
record UnitRights(Gate gate) {
    /// What a policy names for deployed units and for the temporary units of others. It lies outside of
    /// `dev.hypha.units.*`, which teams get.
    private static final Need DEPLOY = Need.of(Permission.ADMINISTER, "dev.hypha.deploy");

    private static final String LEASE = UnitsLibrary.FUNCTIONS + "lease";

    /// Those for whom this thread works.
    Owner caller() {
        return gate.ownerOf(callers());
    }

    private static List<Identity> callers() {
        return TaskContext.current().callerIdentities().stream()
                .map(Identity::new)
                .toList();
    }

    /// A step on the way to a change of a deployed unit.
    void prepare(String unit) {
        requireDeploy(Action.read("change", "the unit " + unit));
    }

    void commit(UnitState before, UnitState next) {
        List<String> added = versionsOnlyIn(next, before);
        List<String> removed = versionsOnlyIn(before, next);
        if (!removed.isEmpty()) {
            requireDeploy(Action.change("remove", "the unit " + String.join(", ", removed)));
        } else if (!added.isEmpty()) {
            requireDeploy(Action.change("deploy", "the unit " + String.join(", ", added)));
        } else if (next.activation() != before.activation()) {
            requireDeploy(Action.change("activate", "the unit " + next.active()));
        } else {
            requireDeploy(Action.change("sign", "the unit " + next.name() + " again"));
        }
    }

    private static List<String> versionsOnlyIn(UnitState one, UnitState other) {
        return one.versions().stream()
                .map(UnitState.Version::version)
                .filter(each -> other.find(each).isEmpty())
                .toList();
    }

    void apply(UnitState stored) {
        requireDeploy(Action.change("apply", "change " + stored.counter() + " of the unit " + stored.name()));
    }

    private void requireDeploy(Action action) {
        require(action.needs(DEPLOY.formerly(Need.of(Permission.ADMINISTER, UnitsLibrary.FUNCTIONS + "commit"))));
    }

    /// Loads a temporary unit, or loads it again.
    void load(String version, Owner owner) {
        require(Action.change("load", temporary(version)).of(owner).needs(toControl()));
    }

    /// Lets callers use the functions of a temporary unit.
    void offer(String version, Owner owner, List<String> functions) {
        Action action =
                Action.read("offer", "the functions of " + temporary(version)).of(owner);
        for (String each : functions) {
            action = action.needs(Need.of(Permission.ADMINISTER, each).formerly(Need.of(Permission.ADMINISTER, LEASE)));
        }
        require(action);
    }

    /// @param isLast whether the request ends the unit
    boolean mayTakeOutput(String version, Owner owner, boolean isLast) {
        Action action = isLast
                ? Action.change("remove", temporary(version))
                : Action.read("read", "the output of " + temporary(version));
        return gate.admit(callers(), action.of(owner).needs(toControl())).isEmpty();
    }

    /// Ends a temporary unit while its program runs.
    void end(String version, Owner owner) {
        require(Action.change("end", temporary(version)).of(owner).needs(asOwnerOrDeployer()));
    }

    /// Records that the node itself ends a temporary unit.
    void abandoned(String version, Owner owner) {
        var _ = gate.admit(
                List.of(),
                Action.change("remove", "the abandoned temporary unit " + version)
                        .of(owner));
    }

    private static Need toControl() {
        return asOwnerOrDeployer().formerly(Need.of(Permission.ADMINISTER, LEASE));
    }

    private static Need asOwnerOrDeployer() {
        Need.Choice ofOwner = new Need.Choice(Permission.ADMINISTER, LEASE, AccessDetails.NONE, true);
        return DEPLOY.or(new Need(List.of(ofOwner), Optional.empty()));
    }

    private static String temporary(String version) {
        return "the temporary unit " + version;
    }

    private void require(Action action) {
        gate.admit(callers(), action).ifPresent(why -> {
            throw new UnitException("HYP-AUTH-001 " + why);
        });
    }
}
