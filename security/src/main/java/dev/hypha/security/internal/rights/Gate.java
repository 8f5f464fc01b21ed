package dev.hypha.security.internal.rights;

import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides the [Action]s on one node, and writes their record. Thread safe.
///
/// Callers are a chain, of which each identity must have each right. The empty chain is the node's own program, which
/// may do everything.
public final class Gate {
    private static final Set<Permission> DONE_BY_WORK = Set.of(Permission.CALL, Permission.DRAIN);

    private final Authorizer authorizer;
    private final Supplier<Access.Target> here;
    private final Supplier<Identity> self;
    private final BiConsumer<String, String> onRefusal;
    private final AuditLog log = new AuditLog();

    /// What a call, and all that it calls in turn, needs of the owner of its work.
    public enum Binding {
        /// Nothing.
        NONE,
        /// That no rule denies it to the owner.
        DENIALS,
        /// The owner's rights, as those of any caller.
        FULL
    }

    /// Creates the gate of a node.
    ///
    /// @param self the identity that the node's peers see
    /// @param onRefusal receives the function and the rule of each refusal
    public Gate(
            Authorizer authorizer,
            Supplier<Access.Target> here,
            Supplier<Identity> self,
            BiConsumer<String, String> onRefusal) {
        this.authorizer = authorizer;
        this.here = here;
        this.self = self;
        this.onRefusal = onRefusal;
    }

    /// The owner of the work that some callers submit: the node, if it is its own program.
    public Owner ownerOf(List<Identity> callers) {
        return new Owner(callers.isEmpty() ? List.of(self.get()) : callers);
    }

    /// Decides a request, and records it.
    ///
    /// @return the message of the refusal, without a code; empty if the request is allowed
    public Optional<String> admit(List<Identity> callers, Action action) {
        for (Identity caller : callers) {
            for (Need need : action.needs()) {
                @Nullable Denial denial = denial(caller, action.owner(), need, true);
                if (denial != null && isAuditMode()) {
                    log.wouldRefuse(callers, action, denial);
                } else if (denial != null) {
                    log.refused(callers, action, denial);
                    onRefusal.accept(
                            denial.access().function(), denial.decision().rule());
                    return Optional.of(denial.messageFor(action, need));
                }
            }
        }
        // a program without a policy that changes its own work has nobody to account to
        if (action.kind() != Action.Kind.READ && (!callers.isEmpty() || !authorizer.equals(Authorizer.ALLOW_ALL))) {
            log.allowed(ownerOf(callers).chain(), action);
        }
        return Optional.empty();
    }

    /// Whether [#admit] would allow a request. Nothing is recorded, so lists can leave out rows by it.
    public boolean allows(List<Identity> callers, Action action) {
        return isAuditMode()
                || callers.stream()
                        .allMatch(caller -> action.needs().stream()
                                .allMatch(need -> denial(caller, action.owner(), need, false) == null));
    }

    /// The callers of a request that the console makes for a user: the user, and then the console's own chain.
    ///
    /// Earlier releases asked only the console's policy about its users. So where the node's policy has no version,
    /// and no rule for the user, the request is recorded with the user, and goes on as the console's alone.
    public List<Identity> behind(Identity user, List<Identity> console, Action action) {
        List<Identity> all =
                Stream.concat(Stream.of(user), console.stream()).distinct().toList();
        for (Need need : action.needs()) {
            @Nullable Denial denial = denial(user, action.owner(), need, false);
            if (denial != null && isExcused(denial, need) && !console.contains(user)) {
                log.warn(denial);
                if (action.kind() != Action.Kind.READ) {
                    log.passedOn(all, action);
                }
                return console;
            }
        }
        return all;
    }

    /// Whether the node's policy has a version.
    public boolean hasPolicyVersion() {
        return authorizer instanceof PolicyAuthorizer it && it.policy().version() >= Policy.VERSION;
    }

    /// How far a call that earlier releases made with the node's rights alone depends on those of its work's owner.
    public Binding bindingOf(Identity owner, String function) {
        if (!(authorizer instanceof PolicyAuthorizer it)) {
            return Binding.NONE;
        } else if (hasPolicyVersion()) {
            return Binding.FULL;
        }
        // binds warns of a missing rule, which no later node does if the owner is left out
        return it.policy().rules().stream().anyMatch(rule -> deniesCalls(rule, owner)) || binds(owner, function)
                ? Binding.DENIALS
                : Binding.NONE;
    }

    /// Whether an owner with [Binding#DENIALS] counts as a caller of a function here. It does under a policy with a
    /// version, or if a rule denies it the call. If it only lacks a rule, that is a warning.
    public boolean binds(Identity owner, String function) {
        return authorizer instanceof PolicyAuthorizer
                && (hasPolicyVersion()
                        || denial(owner, Owner.UNKNOWN, Need.toCall(function).formerly(Need.NOTHING), true) != null);
    }

    private static boolean deniesCalls(Rule rule, Identity identity) {
        return rule.effect() == Rule.Effect.DENY
                && rule.permissions().contains(Permission.CALL)
                && rule.principals().stream().anyMatch(each -> each.matches(identity.uri()));
    }

    /// @param warns whether a right that only a policy with a version would require is logged
    private @Nullable Denial denial(Identity caller, Owner owner, Need need, boolean warns) {
        @Nullable Denial denial = null;
        for (Need.Choice choice : need.choices()) {
            if (choice.onlyForOwner() && !owner.includes(caller)) {
                denial = denial == null ? Denial.ofOthersWork(access(caller, choice), choice, owner) : denial;
                continue;
            }
            Access access = access(caller, choice);
            AccessDetails details = choice.details().ownedBy(owner.chain());
            Decision decision = authorizer instanceof PolicyAuthorizer it
                    ? it.policy().decide(access, details)
                    : authorizer.decide(access);
            if (decision.allowed()) {
                return null;
            } else if (denial == null || !denial.isByRule()) {
                denial = new Denial(access, details, decision);
            }
        }
        if (denial == null || need.former().isEmpty() || !isExcused(denial, need)) {
            return denial;
        }
        @Nullable Denial before = denial(caller, owner, need.former().orElseThrow(), warns);
        if (before == null && warns && authorizer instanceof PolicyAuthorizer) {
            log.warn(denial);
        }
        return before;
    }

    private Access access(Identity caller, Need.Choice choice) {
        return new Access(choice.permission(), caller, choice.function(), here.get());
    }

    /// Whether a request may do without a right that it did not take before policies had a version. A program's own
    /// authorizer has no version, and may name a rule for all that it does not know.
    private boolean isExcused(Denial denial, Need need) {
        if (!(authorizer instanceof PolicyAuthorizer it)) {
            return true;
        }
        Policy policy = it.policy();
        return policy.version() < Policy.VERSION
                && (need.standsIn() || !denial.isByRule() || !meansRequest(policy, denial, need));
    }

    /// Whether the denials of a policy without a version hold for a request. They were written for the requests that
    /// took the right then, unless the policy has newer fields. But no work may do what a rule denies its owner.
    private boolean meansRequest(Policy policy, Denial denial, Need need) {
        Identity caller = denial.access().caller();
        return policy.hasConditions()
                || need.choices().stream()
                        .filter(each -> DONE_BY_WORK.contains(each.permission()))
                        .map(each -> policy.decide(access(caller, each), each.details()))
                        .anyMatch(each -> !each.allowed() && !each.rule().isEmpty());
    }

    private boolean isAuditMode() {
        return authorizer instanceof PolicyAuthorizer it && it.mode() == PolicyAuthorizer.Mode.AUDIT;
    }
}
