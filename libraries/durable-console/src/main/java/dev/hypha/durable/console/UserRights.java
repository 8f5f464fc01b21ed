package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.User;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What the console's own policy lets a user do with one call or schedule. That is all that guards workers without a
/// policy. The others decide again, and keep the record, because each request names its user.
///
/// @param details its owner, and its workflow if it is a step
record UserRights(User user, String function, AccessDetails details) {
    static UserRights of(User user, String function, Optional<String> owner) {
        return new UserRights(
                user,
                function,
                AccessDetails.NONE.ownedBy(
                        owner.map(uri -> List.of(new Identity(uri))).orElse(List.of())));
    }

    /// The rights that are about no certain work.
    static UserRights inGeneral(User user) {
        return of(user, Access.SOME_FUNCTION, Optional.empty());
    }

    UserRights asStepOf(String workflow) {
        return new UserRights(user, function, details.asStepOf(workflow));
    }

    boolean has(Permission permission) {
        return pass(rights -> rights.require(permission));
    }

    boolean pass(Consumer<UserRights> check) {
        try {
            check.accept(this);
            return true;
        } catch (ApiException denied) {
            return false;
        }
    }

    void require(Permission permission) {
        user.require(permission, function, details);
    }

    boolean maySee() {
        return isOwn() || has(Permission.READ_STATE);
    }

    void requireSight() {
        requireUnless(isOwn(), Permission.READ_STATE);
    }

    /// Refuses a user who can neither have work nor see any.
    void requireAnySight() {
        requireUnless(has(Permission.CALL), Permission.READ_STATE);
    }

    void requireControl() {
        requireUnless(isOwn(), Permission.CANCEL);
    }

    void requireRun() {
        requireControl();
        require(Permission.CALL);
    }

    void requireTakeOver() {
        require(Permission.ADMINISTER);
        new UserRights(user, function, details.ownedBy(List.of())).require(Permission.CALL);
    }

    /// Whether `call` is enough depends on the version of the policy, so that is left to the workers.
    void requireSignal(String name) {
        requireUnless(
                new UserRights(
                                user,
                                function,
                                AccessDetails.NONE.ownedBy(details.owner()).withSignal(name))
                        .has(Permission.CALL),
                Permission.CALL);
    }

    /// @param part `arguments` or `result`
    void requireShown(String part) {
        AccessDetails asked = AccessDetails.NONE.ownedBy(details.owner()).showing(part);
        if (!new UserRights(user, function, asked).has(Permission.CALL)) {
            throw ApiException.Kind.DENIED.because(user.identity() + " may not see the " + part + " of " + function
                    + "; the console needs a --policy in which a rule with 'shows: [" + part
                    + "]' allows it, and none denies the function");
        }
    }

    private void requireUnless(boolean excused, Permission permission) {
        if (!excused) {
            require(permission);
        }
    }

    private boolean isOwn() {
        return details.owner().contains(user.identity()) && has(Permission.CALL);
    }
}
