package dev.hypha.security.internal.rights;

import java.util.List;
import java.util.stream.Stream;

/// What a request does, to which object, and which rights that takes.
///
/// @param verb such as `cancel`
/// @param object such as `the stream 'daily'`
public record Action(Kind kind, String verb, String object, Owner owner, List<Need> needs) {
    /// What the record has of a request that is allowed. A refusal always gets a line.
    public enum Kind {
        /// A line.
        CHANGE,

        /// A line at the level DEBUG: programs make thousands a second, and the store keeps who has made each.
        WORK,

        /// Nothing.
        READ
    }

    /// A request that changes something.
    public static Action change(String verb, String object) {
        return new Action(Kind.CHANGE, verb, object, Owner.UNKNOWN, List.of());
    }

    /// A request that submits a durable call, or sends it a message.
    public static Action work(String verb, String object) {
        return new Action(Kind.WORK, verb, object, Owner.UNKNOWN, List.of());
    }

    /// A request that changes nothing.
    public static Action read(String verb, String object) {
        return new Action(Kind.READ, verb, object, Owner.UNKNOWN, List.of());
    }

    /// The same for an object that has an owner.
    public Action of(Owner known) {
        return new Action(kind, verb, object, known, needs);
    }

    /// The same with one more right that it takes.
    public Action needs(Need need) {
        return new Action(
                kind,
                verb,
                object,
                owner,
                Stream.concat(needs.stream(), Stream.of(need)).toList());
    }
}
