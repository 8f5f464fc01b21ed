package dev.hypha.console.spi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;

/// An authenticated request. Its methods throw an [ApiException] if a value is wrong.
public interface ApiRequest {
    /// The sender.
    ///
    /// @return the user
    User user();

    /// A variable segment of the path.
    ///
    /// @param name its name in the route, without braces
    /// @return its decoded value
    String path(String name);

    /// A parameter of the query.
    ///
    /// @param <T> its type
    /// @param parameter one that the route declares
    /// @return its value, or its default if it is missing or blank
    <T> T get(QueryParameter<T> parameter);

    /// A parameter of the query with the whitespace at its ends, which [#get] strips. Ids that users choose need this.
    ///
    /// @param name the name of a parameter that the route declares
    /// @return its decoded value; empty if it is missing or has no characters
    default Optional<String> exactQuery(String name) {
        return Optional.of(get(QueryParameter.text(name, ""))).filter(value -> !value.isEmpty());
    }

    /// The body, read as JSON.
    ///
    /// @param <T> its type
    /// @param type the record that the route declares
    /// @return the record; only its `Optional` components may be missing in the JSON
    <T extends Record> T body(Class<T> type);

    /// The body, read as UTF-8, UTF-16 or UTF-32.
    ///
    /// @return the text
    String text();

    /// The header `Idempotency-Key`, hashed with the user's identity, so that the keys of users cannot collide.
    ///
    /// @return empty if there is no such header
    Optional<String> idempotencyKey();

    /// Returns what a `GET` route of this console would answer to the same user, so that a part can use the data of
    /// other parts.
    ///
    /// @param path below `/api/v1`, such as `/events`
    /// @param query the parameters, not encoded
    /// @return the answer, as its sender would get it
    /// @throws InterruptedException if the console closes
    default JsonNode read(String path, Map<String, String> query) throws InterruptedException {
        throw ApiException.Kind.NOT_FOUND.because("this request cannot read " + path);
    }
}
