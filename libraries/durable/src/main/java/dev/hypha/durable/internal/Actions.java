package dev.hypha.durable.internal;

import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.Ownership;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Optional;

/// The rights that each request about durable calls takes. "Permissions" in `docs/durable.md` has the same table.
final class Actions {
    private static final Need TO_READ_ALL = Need.of(Permission.READ_STATE, Access.SOME_FUNCTION);
    private static final Need TO_ADMINISTER_ALL = Need.of(Permission.ADMINISTER, Access.SOME_FUNCTION);
    private static final Need TO_CALL_SOME = Need.toCall(Access.SOME_FUNCTION);

    /// A stored call or schedule.
    ///
    /// @param name as the record has it
    record Subject(String name, Ownership ownership) {
        static Subject call(String id, Ownership ownership) {
            return new Subject(callNamed(id), ownership);
        }

        static Subject schedule(String name, Ownership ownership) {
            return new Subject(scheduleNamed(name), ownership);
        }

        private String function() {
            return ownership.function();
        }

        private Owner owner() {
            return ownership.owner().forPolicy();
        }

        private Action read(String verb) {
            return Action.read(verb, name).of(owner());
        }

        private Action change(String verb) {
            return Action.change(verb, name).of(owner());
        }
    }

    private Actions() {}

    private static String callNamed(String id) {
        return "the durable call '" + id + "'";
    }

    private static String scheduleNamed(String name) {
        return "the schedule '" + name + "'";
    }

    // ---- new work

    static Action submit(String id, List<String> functions) {
        return withCalls(Action.work("submit", callNamed(id)), functions);
    }

    static Action sendOrStart(String id, List<String> functions, String topic) {
        return withCalls(Action.work("start, or send '" + topic + "' to,", callNamed(id)), functions)
                .needs(Need.toSignal(functions.getFirst(), topic));
    }

    static Action defineSchedule(String name, List<String> functions, Optional<Subject> replaced) {
        return withCalls(
                replaced.map(it -> control("replace", it))
                        .orElseGet(() -> Action.change("define", scheduleNamed(name))),
                functions);
    }

    private static Action withCalls(Action bare, List<String> functions) {
        Action action = bare;
        for (String each : functions) {
            action = action.needs(Need.toCall(each));
        }
        return action;
    }

    // ---- reading

    /// The state of a call, without arguments and results.
    static Action seeCall(Subject call) {
        return call.read("see")
                .needs(toSee(call)
                        .formerly(
                                Need.of(Permission.READ_STATE, call.function()).or(toCall(call))));
    }

    static Action seeSchedule(Subject schedule) {
        return schedule.read("see").needs(toSee(schedule).formerly(TO_READ_ALL));
    }

    /// Its arguments or its result.
    static Action readValues(String verb, Subject call) {
        return call.read(verb).needs(toCall(call)).needs(toSee(call).formerly(Need.NOTHING));
    }

    /// Its `arguments` or its `result` as text. The record has who has seen them.
    static Action show(String part, Subject call) {
        return call.change("show the " + part + " of").needs(Need.toBeShown(call.function(), part));
    }

    /// A list of calls in which the caller may see no row.
    static Action listCalls(Optional<String> function) {
        String name = function.orElse(Access.SOME_FUNCTION);
        return Action.read("list", "the durable calls")
                .needs(Need.of(Permission.READ_STATE, name).or(Need.toCall(name)));
    }

    /// A list of schedules, pauses or limits in which the caller may see no row.
    static Action listRules() {
        return Action.read("list", "the schedules, pauses and limits").needs(TO_CALL_SOME.or(TO_READ_ALL));
    }

    static Action seePause(String function) {
        Need need =
                function.equals(DurableOperator.ALL_FUNCTIONS) ? TO_CALL_SOME.or(TO_READ_ALL) : Need.toSee(function);
        return Action.read("see", "the pause of " + function).needs(need.formerly(TO_READ_ALL));
    }

    static Action seeLimit(String name) {
        return Action.read("see", "the limit '" + name + "'")
                .needs(Need.of(Permission.ADMINISTER, name)
                        .or(Need.of(Permission.READ_STATE, name))
                        .formerly(TO_READ_ALL));
    }

    static Action count() {
        return Action.read("count", "the durable calls").needs(TO_READ_ALL);
    }

    // ---- signals and messages

    static Action signal(Subject call, String name) {
        return call.change("send the signal '" + name + "' to").needs(Need.toSignal(call.function(), name));
    }

    static Action send(Subject call, String topic) {
        return Action.work("send '" + topic + "' to", call.name())
                .of(call.owner())
                .needs(Need.toSignal(call.function(), topic));
    }

    static Action readReply(Subject call, String topic) {
        return call.read("read a reply to '" + topic + "' from").needs(Need.toSignal(call.function(), topic));
    }

    /// What a [#sendOrStart] takes in addition if its id is known.
    ///
    /// @param replaces whether that call would leave its id to a new one
    static Action sendToKnown(Subject call, String topic, boolean replaces) {
        Action action = call.read(replaces ? "replace" : "send '" + topic + "' to")
                .needs(Need.toSignal(call.function(), topic));
        return replaces ? action.needs(Need.toControl(call.function()).formerly(Need.NOTHING)) : action;
    }

    // ---- orders

    /// Ends, pauses or removes something.
    static Action control(String verb, Subject it) {
        Need ofAnyone = Need.of(Permission.CANCEL, it.function());
        // What has no stored owner is the work of a worker's own program, and so of no caller.
        return it.change(verb).needs(it.owner().equals(Owner.UNKNOWN) ? ofAnyone : ofAnyone.or(toCall(it, true)));
    }

    /// Lets something run that is stored.
    static Action run(String verb, Subject it) {
        return control(verb, it).needs(toCall(it));
    }

    static Action retry(Subject call, boolean force) {
        return run(force ? "retry by force" : "retry", call);
    }

    static Action cancel(Subject call, boolean force) {
        return control(force ? "cancel by force" : "cancel", call);
    }

    /// The rights that the new owner needs, about work that is then its own.
    static Action own(Subject it) {
        return Action.read("own", it.name()).needs(toCall(it));
    }

    static Action takeOver(Subject it) {
        return it.change("take over").needs(Need.of(Permission.ADMINISTER, it.function()));
    }

    static Action pause(String function, boolean paused) {
        return Action.change(paused ? "pause" : "resume", "the durable calls of " + function)
                .needs(function.equals(DurableOperator.ALL_FUNCTIONS) ? TO_ADMINISTER_ALL : toAdminister(function));
    }

    /// A limit belongs to no function, so the `functions` of a rule are compared with its name.
    static Action defineLimit(String name) {
        return Action.change("define", "the limit '" + name + "'").needs(toAdminister(name));
    }

    private static Need toAdminister(String function) {
        return Need.of(Permission.ADMINISTER, function).formerly(TO_ADMINISTER_ALL);
    }

    private static Need toSee(Subject it) {
        return Need.of(Permission.READ_STATE, it.function()).or(toCall(it, true));
    }

    private static Need toCall(Subject it) {
        return toCall(it, false);
    }

    /// A step counts as one, so that whoever may run it only in a workflow can see and retry it too.
    private static Need toCall(Subject it, boolean onlyForOwner) {
        AccessDetails details =
                it.ownership().workflow().map(AccessDetails.NONE::asStepOf).orElse(AccessDetails.NONE);
        return new Need(
                List.of(new Need.Choice(Permission.CALL, it.function(), details, onlyForOwner)), Optional.empty());
    }
}
