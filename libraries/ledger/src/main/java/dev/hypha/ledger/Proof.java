package dev.hypha.ledger;

import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.security.internal.Ed25519;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Shows that a register was part of a state that members have signed.
///
/// @param path the neighbours on the way from the register to the root of the Merkle tree
/// @param signatures of the root's hash
public record Proof(List<Sibling> path, List<Signed> signatures) {
    private static final int DEPTH_MAX = 64;

    /// A neighbour in the tree.
    ///
    /// @param left whether it is the left one of the two
    /// @param hash its SHA-384, in hexadecimal digits
    public record Sibling(boolean left, String hash) {
        /// Checks the hash.
        public Sibling {
            if (hash.length() != 2 * Hashes.BYTES || !hash.chars().allMatch(HexFormat::isHexDigit)) {
                throw new IllegalArgumentException(
                        "a hash of its path is not " + 2 * Hashes.BYTES + " hexadecimal digits");
            }
        }
    }

    /// The signature of one member.
    ///
    /// @param member its name
    /// @param signature of Ed25519, in Base64
    public record Signed(String member, String signature) {
        /// Checks the name.
        public Signed {
            Member.checkName("a signer", member);
        }
    }

    /// Checks the length of the path.
    public Proof {
        path = List.copyOf(path);
        signatures = List.copyOf(signatures);
        if (path.size() > DEPTH_MAX) {
            throw new IllegalArgumentException("its path has " + path.size() + " steps, and no tree is so deep");
        }
    }

    /// The members that have signed.
    ///
    /// @return their names
    public List<String> signers() {
        return signatures.stream().map(Signed::member).toList();
    }

    /// Returns why it does not prove a leaf, or nothing if it does.
    Optional<String> flaw(byte[] leaf, Roster roster) {
        byte[] root = leaf;
        for (Sibling each : path) {
            byte[] other = HexFormat.of().parseHex(each.hash);
            root = each.left ? Hashes.parent(other, root) : Hashes.parent(root, other);
        }
        Set<String> signers = new LinkedHashSet<>();
        for (Signed each : signatures) {
            Optional<Member> member = roster.member(each.member);
            if (member.isEmpty()) {
                return Optional.of("its signer " + each.member + " is no member of roster " + roster.number());
            } else if (!signers.add(each.member)) {
                return Optional.of("it counts the signer " + each.member + " twice");
            } else if (!Ed25519.verify(member.get().publicKey(), root, each.signature)) {
                return Optional.of(each.member + " has not signed this content, so it was changed or forged");
            }
        }
        return roster.hasQuorum(signers)
                ? Optional.empty()
                : Optional.of("its signers " + signers + " have " + roster.weightOf(signers) + " of the weight "
                        + roster.weight() + ", and more than two thirds are needed");
    }
}
