package dev.hypha.rollout.internal;

import java.util.List;
import java.util.Optional;

/// A value of a JSON or YAML document with its place in the text.
///
/// @param value a map, a list, a text or a [Literal]
/// @param isBlock whether it is a map or a list that YAML marks by indentation
/// @param members those that are written within it; an alias has none
record Span(Object value, int start, int end, boolean isBlock, List<Member> members) {

    /// An entry of a map, or an element of a list, whose key is its index.
    record Member(String key, int start, int keyEnd, Span value) {
        static Member element(int index, Span value) {
            return new Member(Integer.toString(index), value.start(), value.start(), value);
        }
    }

    static Span single(Object value, int start, int end) {
        return new Span(value, start, end, false, List.of());
    }

    Optional<Member> member(String key) {
        return members.stream().filter(each -> each.key().equals(key)).findAny();
    }
}
