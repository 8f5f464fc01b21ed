package dev.hypha.console.spi;

import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// One operation of the REST API. The same object serves requests and describes them in the OpenAPI file.
///
/// Bodies and answers are records. Their components may be texts, numbers, booleans, enums, instants, durations
/// (seconds in JSON, so name them `...Seconds`), ids of tasks and nodes, other records, and optionals, lists and maps
/// of these.
///
/// @param method `GET` or `POST`
/// @param path below `/api/v1`, with variable segments in braces: `/jobs/{id}`
/// @param summary one sentence
/// @param input what a request may contain
/// @param guard throws unless the user may use the route
/// @param answer the type of the answer
/// @param handler serves a request
public record Route(
        String method,
        String path,
        String summary,
        Input input,
        Consumer<User> guard,
        Class<? extends Record> answer,
        Handler<?> handler) {
    /// What a request may contain.
    ///
    /// @param query the parameters; requests with others are refused
    /// @param body a record for JSON, or `String` for the text of a file
    /// @param keyed whether the route reads the header `Idempotency-Key`
    public record Input(List<QueryParameter<?>> query, Optional<Class<?>> body, boolean keyed) {}

    /// Serves requests, each on a thread that it may block.
    ///
    /// @param <T> the type of the answer
    @FunctionalInterface
    public interface Handler<T extends Record> {
        /// Serves a request.
        ///
        /// @param request the request
        /// @return the answer, which is sent with status 200
        /// @throws ApiException to answer with an error
        /// @throws InterruptedException if the console closes
        T handle(ApiRequest request) throws InterruptedException;
    }

    /// Begins a route that changes nothing. By default it needs the permission `read-state`.
    ///
    /// @param path below `/api/v1`
    /// @param summary one sentence
    /// @return a builder
    public static Builder get(String path, String summary) {
        return new Builder("GET", path, summary).needs(Permission.READ_STATE, Access.SOME_FUNCTION);
    }

    /// Begins a route that may change something. By default it needs the permission `administer`. The console logs
    /// each request with its user.
    ///
    /// @param path below `/api/v1`
    /// @param summary one sentence
    /// @return a builder
    public static Builder post(String path, String summary) {
        return new Builder("POST", path, summary).needs(Permission.ADMINISTER, Access.SOME_FUNCTION);
    }

    /// Describes a route.
    public static final class Builder {
        private final String method;
        private final String path;
        private final String summary;
        private List<QueryParameter<?>> query = List.of();
        private Optional<Class<?>> body = Optional.empty();
        private boolean keyed;
        private Consumer<User> guard = _ -> {};

        private Builder(String method, String path, String summary) {
            this.method = method;
            this.path = path;
            this.summary = summary;
        }

        /// Replaces the permission that users need on at least one node.
        ///
        /// @param permission the permission
        /// @param function the function concerned, or [Access#SOME_FUNCTION]
        /// @return this
        public Builder needs(Permission permission, String function) {
            guard = user -> user.require(permission, function);
            return this;
        }

        /// Admits every authenticated user, so the handler must check permissions itself.
        ///
        /// @return this
        public Builder forAnyUser() {
            guard = _ -> {};
            return this;
        }

        /// Declares the parameters of the query.
        ///
        /// @param parameters all of them
        /// @return this
        public Builder query(QueryParameter<?>... parameters) {
            query = List.of(parameters);
            return this;
        }

        /// Declares the body.
        ///
        /// @param type a record for JSON, or `String` for the text of a file
        /// @return this
        public Builder body(Class<?> type) {
            body = Optional.of(type);
            return this;
        }

        /// Declares the header `Idempotency-Key`.
        ///
        /// @return this
        public Builder keyed() {
            keyed = true;
            return this;
        }

        /// Completes the route.
        ///
        /// @param <T> the type of the answer
        /// @param answer the type of the answer
        /// @param handler serves requests
        /// @return the route
        public <T extends Record> Route answers(Class<T> answer, Handler<T> handler) {
            return new Route(method, path, summary, new Input(query, body, keyed), guard, answer, handler);
        }
    }
}
