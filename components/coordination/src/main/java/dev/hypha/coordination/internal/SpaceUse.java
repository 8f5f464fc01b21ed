package dev.hypha.coordination.internal;

import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Locale;

/// A way to use the registers and locks of a space, and the rights that it takes.
///
/// A node asks its clients for these rights. The console and SQL use coordination with the rights of their own process,
/// so they ask their users for the same.
public enum SpaceUse {
    /// To get, list or watch.
    READ(Permission.READ_STATE),

    /// To change.
    WRITE(Permission.ADMINISTER);

    private static final String PREFIX = "dev.hypha.coordination.";

    private final Permission ofOperators;

    /// A permission, and the name for which a rule must grant it.
    public record Right(Permission permission, String function) {}

    SpaceUse(Permission ofOperators) {
        this.ofOperators = ofOperators;
    }

    /// All that a user needs for any register of a space.
    ///
    /// @param hasPolicyVersion whether the user's policy has a version; one without shares all plans
    public List<Right> rightsTo(String space, boolean hasPolicyVersion) {
        return hasPolicyVersion && space.equals(PlanRegisters.SPACE)
                ? List.of(basicRightTo(space), rightToAllPlans())
                : List.of(basicRightTo(space));
    }

    Right basicRightTo(String space) {
        return space.equals(Spaces.SYSTEM)
                ? new Right(ofOperators, PREFIX + "operate")
                : new Right(Permission.CALL, functionOf(space));
    }

    /// What the space of plans takes in addition, because it has the work and the owners of all teams.
    Right rightToAllPlans() {
        return new Right(ofOperators, functionOf(PlanRegisters.SPACE));
    }

    String verb() {
        return name().toLowerCase(Locale.ROOT);
    }

    private String functionOf(String space) {
        return PREFIX + verb() + "." + space;
    }
}
