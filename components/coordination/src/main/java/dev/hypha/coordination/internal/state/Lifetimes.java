package dev.hypha.coordination.internal.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Remembers which registers end with a TTL or with the hold of a lock.
public final class Lifetimes {
    private static final Comparator<Lifetime> BY_NAME =
            Comparator.comparing(Lifetime::space).thenComparing(Lifetime::key);

    private final Map<Name, Lifetime> byName = new HashMap<>();
    private final NavigableSet<Lifetime> byExpiry =
            new TreeSet<>(Comparator.comparingLong(Lifetime::expiry).thenComparing(BY_NAME));
    private final Map<Long, Set<Lifetime>> byToken = new HashMap<>();

    private record Name(String space, String key) {}

    /// The end of one register.
    ///
    /// @param expiry in the group's time; `Long.MAX_VALUE` if it has an owner
    /// @param token that of its owner, which no other lock of the group has
    public record Lifetime(String space, String key, long expiry, Optional<Long> token) {}

    Lifetimes(List<Lifetime> image) {
        image.forEach(this::put);
    }

    List<Lifetime> image() {
        return List.copyOf(byExpiry);
    }

    void put(Lifetime lifetime) {
        remove(lifetime.space(), lifetime.key());
        byName.put(new Name(lifetime.space(), lifetime.key()), lifetime);
        byExpiry.add(lifetime);
        lifetime.token()
                .ifPresent(token -> byToken.computeIfAbsent(token, _ -> new TreeSet<>(BY_NAME))
                        .add(lifetime));
    }

    void remove(String space, String key) {
        @Nullable Lifetime lifetime = byName.isEmpty() ? null : byName.remove(new Name(space, key));
        if (lifetime != null) {
            byExpiry.remove(lifetime);
            lifetime.token()
                    .ifPresent(token -> byToken.computeIfPresent(token, (_, owned) -> {
                        owned.remove(lifetime);
                        return owned.isEmpty() ? null : owned;
                    }));
        }
    }

    boolean ends(String space, String key) {
        return byName.containsKey(new Name(space, key));
    }

    List<Lifetime> expired(long now) {
        return nextExpiry() > now
                ? List.of()
                : byExpiry.stream().takeWhile(each -> each.expiry() <= now).toList();
    }

    List<Lifetime> ownedBy(long token) {
        return List.copyOf(byToken.getOrDefault(token, Set.of()));
    }

    long nextExpiry() {
        return byExpiry.isEmpty() ? Long.MAX_VALUE : byExpiry.first().expiry();
    }
}
