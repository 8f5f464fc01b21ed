package dev.hypha.storage.s3.internal;

import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.Loopback;
import dev.hypha.spi.internal.TypedPath;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// The values of the section `s3`, from a configuration, from variables or from a program. None of them is a secret.
///
/// @param values by whole keys; those of other sections are dropped
public record S3Settings(Map<String, String> values) {
    private static final List<DeclaredKey> KEYS = new S3Library().keys();

    public S3Settings {
        Map<String, String> own = new TreeMap<>();
        for (DeclaredKey key : KEYS) {
            own.put(
                    key.text(),
                    values.getOrDefault(key.text(), key.defaultText()).strip());
        }
        values = Collections.unmodifiableMap(own);
    }

    /// Reads and checks values by their keys without the section.
    ///
    /// @throws IllegalArgumentException with the first that is wrong
    public static S3Settings of(Map<String, String> given) {
        Map<String, String> values = new HashMap<>();
        given.forEach((key, value) -> values.put(S3Library.SECTION + "." + key, value));
        S3Settings settings = new S3Settings(values);
        values.keySet().removeAll(settings.values.keySet());
        if (!values.isEmpty()) {
            throw new IllegalArgumentException(
                    "there are no settings " + values.keySet() + ", only " + settings.values.keySet());
        }
        settings.check((key, why) -> {
            throw new IllegalArgumentException(key.text() + " (" + key.variable() + ") " + why);
        });
        return settings;
    }

    static S3Settings ofVariables(Map<String, String> variables) {
        return of(KEYS.stream()
                .filter(key -> !variables.getOrDefault(key.variable(), "").isBlank())
                .collect(Collectors.toMap(
                        key -> key.text().substring(S3Library.SECTION.length() + 1),
                        key -> variables.getOrDefault(key.variable(), ""))));
    }

    void check(BiConsumer<DeclaredKey, String> problems) {
        for (DeclaredKey key : KEYS) {
            if (!text(key).isEmpty()) {
                wanted(key)
                        .ifPresent(form -> problems.accept(
                                key,
                                "must be " + form + ", was '" + text(key).replaceFirst("(?s)(//|^).*@", "***@") + "'"));
            }
        }
        if (text(S3Library.KEYS_FILE).isEmpty() != flag(S3Library.FIND_ROLE)) {
            problems.accept(
                    S3Library.KEYS_FILE,
                    flag(S3Library.FIND_ROLE)
                            ? "is set beside s3.find-role; choose one"
                            : "is not set; name a file with the keys of the buckets, or set s3.find-role to true");
        }
    }

    /// Describes the right form of a value that lacks it.
    private Optional<String> wanted(DeclaredKey key) {
        String text = text(key);
        if (key.equals(S3Library.ENDPOINT)) {
            return wantedEndpoint();
        }
        return switch (key.kind()) {
            case FLAG -> unless(text.matches("(?i)true|false|yes|no|on|off"), "true or false");
            case SIZE -> unless(isPositiveSize(text), "a positive size such as 10GB");
            case DURATION -> unless(hasTimeout(), "a duration from 1ms to 1h");
            case TEXT -> unless(text.matches("[\\w-]+"), "a name such as eu-central-1");
            default -> Optional.empty();
        };
    }

    private Optional<String> wantedEndpoint() {
        String form = "an address such as https://s3.example.org:9000, without keys";
        try {
            URI uri = endpoint().orElseThrow();
            if (uri.getHost() == null
                    || uri.getUserInfo() != null
                    || !String.valueOf(uri.getScheme()).matches("https?")) {
                return Optional.of(form);
            }
            return unless(
                    uri.getScheme().equals("https") || Loopback.isHost(uri.getHost()) || flag(S3Library.INSECURE),
                    "an address with https, unless s3.insecure is true");
        } catch (IllegalArgumentException e) {
            return Optional.of(form);
        }
    }

    private static boolean isPositiveSize(String text) {
        try {
            return MemorySizes.parseBytes(text) > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private boolean hasTimeout() {
        try {
            return timeout().toMillis() > 0 && timeout().compareTo(Duration.ofHours(1)) <= 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Optional<String> unless(boolean isRight, String form) {
        return isRight ? Optional.empty() : Optional.of(form);
    }

    String text(DeclaredKey key) {
        return values.getOrDefault(key.text(), "");
    }

    boolean flag(DeclaredKey key) {
        return text(key).matches("(?i)true|yes|on");
    }

    Optional<Path> path(DeclaredKey key) {
        return Optional.of(text(key))
                .filter(text -> !text.isEmpty())
                .map(text -> TypedPath.expand(text, System.getenv()));
    }

    Optional<URI> endpoint() {
        return Optional.of(text(S3Library.ENDPOINT))
                .filter(text -> !text.isEmpty())
                .map(URI::create);
    }

    boolean hasPathStyle() {
        return text(S3Library.PATH_STYLE).isEmpty() ? endpoint().isPresent() : flag(S3Library.PATH_STYLE);
    }

    Duration timeout() {
        return Durations.parse(text(S3Library.TIMEOUT));
    }

    /// Names the server in messages.
    String server() {
        return endpoint().map(URI::toString).orElseGet(() -> "Amazon S3 in " + text(S3Library.REGION));
    }
}
