package dev.hypha.security.internal.rights;

import dev.hypha.security.Identity;
import java.util.List;

/// Whose work something is. The work runs with the rights that all identities of the chain have.
///
/// @param chain who has submitted it, and then those who have passed it on; empty only for [#UNKNOWN]
public record Owner(List<Identity> chain) {
    /// The owner of work that an earlier release has stored without one. Everyone may treat it as their own.
    public static final Owner UNKNOWN = new Owner(List.of());

    /// Copies the list.
    public Owner {
        chain = List.copyOf(chain);
    }

    /// Reads what [#uris] returns.
    public static Owner ofUris(List<String> uris) {
        return new Owner(uris.stream().map(Identity::new).toList());
    }

    /// The form in which an owner is stored.
    public List<String> uris() {
        return chain.stream().map(Identity::uri).toList();
    }

    /// Whether an identity may treat the work as its own.
    public boolean includes(Identity identity) {
        return chain.isEmpty() || chain.contains(identity);
    }

    /// What lists and the record show: the whole chain, because only its last identity is proved. It is the empty text
    /// if the owner is unknown.
    public String name() {
        List<String> uris = uris();
        return uris.size() < 2
                ? String.join("", uris)
                : uris.getFirst() + " (through " + String.join(", ", uris.subList(1, uris.size())) + ")";
    }
}
