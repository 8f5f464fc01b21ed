package dev.hypha.core.internal.frames;

import dev.hypha.security.Identity;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The identities on whose behalf a call runs, each of them once: the one that began the chain of calls, those in
/// between, and the one that has sent the call here.
///
/// There is one object for each chain and connection. Calls share it, so that decisions about the chain are found
/// again. Each identity must have the permission for the call. So a node that passes on a call can only reduce the
/// rights of the call by naming further identities, and these names need no signature.
///
/// Under a policy without a version, the owner of a plan or of other stored work is no caller of its steps. If rules
/// deny it functions, it travels beside the callers as a *lenient* owner, for which only those rules count.
public final class Callers {
    /// No identities: the caller is this node's own program.
    public static final Callers NONE = new Callers(List.of(), List.of());

    /// The maximum number of identities that are passed on.
    public static final int IDENTITIES_MAX = 16;

    /// The maximum number of bytes that the identities use on the wire.
    static final int BYTES_MAX = 8 * 1024;

    /// What a lenient owner's URI follows on the wire.
    static final String LENIENT = "hypha:lenient/";

    private final List<Identity> identities;
    private final List<Identity> lenient;
    /// The decisions about these callers on this node.
    private volatile @Nullable Verdicts verdicts;

    private final int wireBytes;

    private Callers(List<Identity> identities, List<Identity> lenient) {
        this.identities = identities;
        this.lenient = lenient;
        this.wireBytes =
                identities.stream().mapToInt(each -> wireBytes(each.uri())).sum()
                        + lenient.stream()
                                .mapToInt(each -> wireBytes(LENIENT + each.uri()))
                                .sum();
    }

    private static int wireBytes(String text) {
        int length = text.getBytes(StandardCharsets.UTF_8).length;
        int prefix = (38 - Integer.numberOfLeadingZeros(length + 1)) / 7; // of the variable-length integer before it
        return prefix + length;
    }

    /// Combines the identities that a peer has named with the identity of the peer.
    public static Callers of(List<Identity> named, Identity peer) {
        Set<Identity> all = new LinkedHashSet<>(named);
        all.add(peer);
        return new Callers(List.copyOf(all), List.of());
    }

    /// These callers with more identities in front of them, and more lenient owners.
    public Callers behind(List<Identity> first, List<Identity> moreLenient) {
        if (first.isEmpty() && moreLenient.isEmpty()) {
            return this;
        }
        List<Identity> all =
                Stream.concat(first.stream(), identities.stream()).distinct().toList();
        return new Callers(
                all,
                Stream.concat(lenient.stream(), moreLenient.stream())
                        .filter(each -> !all.contains(each))
                        .distinct()
                        .toList());
    }

    /// These callers with one more after them.
    public Callers and(Identity last) {
        return of(identities, last).behind(List.of(), lenient);
    }

    /// These callers without lenient owners: each becomes a caller, or is left out.
    public Callers binding(Predicate<Identity> becomesCaller) {
        return lenient.isEmpty()
                ? this
                : new Callers(identities, List.of())
                        .behind(lenient.stream().filter(becomesCaller).toList(), List.of());
    }

    public List<Identity> identities() {
        return identities;
    }

    public List<Identity> lenient() {
        return lenient;
    }

    public boolean isNone() {
        return identities.isEmpty() && lenient.isEmpty();
    }

    @Nullable
    public Verdicts verdicts() {
        return verdicts;
    }

    public void verdicts(Verdicts decided) {
        verdicts = decided;
    }

    /// Returns why the identities cannot be passed on, or null if they can.
    @Nullable
    public String tooMany() {
        int count = identities.size() + lenient.size();
        if (count > IDENTITIES_MAX) {
            return "the chain of its callers has " + count + " identities, and at most " + IDENTITIES_MAX
                    + " are passed on";
        }
        return wireBytes > BYTES_MAX
                ? "the chain of its callers takes " + wireBytes + " bytes, and at most " + BYTES_MAX + " are passed on"
                : null;
    }

    /// The number of bytes that the identities use on the wire, without the length before them.
    int wireBytes() {
        return wireBytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Callers callers
                && identities.equals(callers.identities)
                && lenient.equals(callers.lenient);
    }

    @Override
    public int hashCode() {
        return 31 * identities.hashCode() + lenient.hashCode();
    }

    @Override
    public String toString() {
        return identities.toString();
    }
}
