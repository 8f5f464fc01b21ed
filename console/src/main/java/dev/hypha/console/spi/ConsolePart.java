package dev.hypha.console.spi;

import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The routes, the page and the findings that one library adds to a console.
///
/// The console authenticates requests, converts JSON, logs changes and writes the OpenAPI file. Methods and handlers
/// are called by many threads at once.
public interface ConsolePart extends AutoCloseable {
    /// The routes below `/api/v1`. Called once.
    ///
    /// @return routes that no other part has
    List<Route> routes();

    /// The screen in the web console. Called once.
    ///
    /// @return empty if the part has none
    default Optional<Page> page() {
        return Optional.empty();
    }

    /// The group in which the navigation lists [#page]. Called once.
    ///
    /// @return by default [Page.Group#WORK]
    default Page.Group pageGroup() {
        return Page.Group.WORK;
    }

    /// A kind of job on the screen *Jobs*, which the console has if any part has a kind. `docs/extending.md` lists what
    /// its script exports. Called once.
    ///
    /// @return empty if the part has none
    default Optional<Page> jobKind() {
        return Optional.empty();
    }

    /// What needs attention, for the screen *Now*. Every open browser asks each second, so this must not wait for
    /// the cluster.
    ///
    /// @return the findings, in any order
    default List<Finding> findings() {
        return List.of();
    }

    /// The same findings with keys that stay, for alerts. A part overrides this if it can have two findings with one
    /// severity and one link, or knows their node or function.
    ///
    /// @return by default [KeyedFinding#of] each of [#findings]
    default List<KeyedFinding> keyedFindings() {
        return findings().stream().map(KeyedFinding::of).toList();
    }

    /// Gives the part the findings of the whole console. Called once, when all parts are open.
    ///
    /// @param all returns the current findings about all nodes and of all parts, and does not wait for the cluster
    default void observe(Supplier<List<KeyedFinding>> all) {}

    /// Stops the threads of the part. The console calls this when it closes.
    @Override
    default void close() {}

    /// Creates a part for each console that starts. Found by the `ServiceLoader`.
    @FunctionalInterface
    interface Provider {
        /// Creates the part.
        ///
        /// @param runtime the console's connection to the cluster; calls have the console's own rights
        /// @param events adds an event to those of `GET /events`
        /// @return the part
        ConsolePart open(ClusterRuntime runtime, Events events);
    }

    /// Receives what has happened in the cluster.
    @FunctionalInterface
    interface Events {
        /// Adds an event.
        ///
        /// @param subject the path of what it is about, such as `jobs/ranks-1f`
        /// @param text a sentence for people
        void add(String subject, String text);
    }
}
