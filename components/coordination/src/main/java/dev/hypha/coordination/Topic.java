package dev.hypha.coordination;

import dev.hypha.Selector;
import java.util.regex.Pattern;

/// A named kind of event.
///
/// @param <E> the type of the events
/// @param name 1 to 128 of the characters `a-z A-Z 0-9 . _ -`
/// @param type a class that Jackson converts to JSON and back
/// @param routing where the events go, unless a rule of [EventBus#route] applies
public record Topic<E>(String name, Class<E> type, Routing routing) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,128}");

    /// Checks the name.
    public Topic {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name of a topic has 1 to 128 of the characters a-z A-Z 0-9 . _ -, was '" + name + "'");
        }
    }

    /// Creates a topic whose events stay on the node that publishes them.
    ///
    /// @param <E> the type of the events
    /// @param name its name
    /// @param type the class of the events
    /// @return the topic
    public static <E> Topic<E> local(String name, Class<E> type) {
        return new Topic<>(name, type, new Routing.Local());
    }

    /// Creates a topic whose events go to the subscribers on all nodes and clients.
    ///
    /// @param <E> the type of the events
    /// @param name its name
    /// @param type the class of the events
    /// @return the topic
    public static <E> Topic<E> everyone(String name, Class<E> type) {
        return new Topic<>(name, type, new Routing.Everyone(Selector.ALL));
    }
}
