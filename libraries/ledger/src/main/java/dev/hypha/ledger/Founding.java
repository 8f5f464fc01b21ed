package dev.hypha.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ledger.internal.proof.Hashes;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// What the founders of a ledger have agreed on. It is all that an outsider must trust, so compare its [#id] with
/// theirs over a channel that you trust.
///
/// @param name the name by which programs find the ledger: 1 to 32 of the characters `a-z 0-9 -`
/// @param nonce a random text, so that the same members can found several ledgers
/// @param members the first members
/// @param spaces the first spaces, without modules
public record Founding(String name, String nonce, List<Member> members, List<SpaceRules> spaces) {
    /// Checks the components.
    public Founding {
        Member.checkName("a ledger", name);
        members = List.copyOf(members);
        spaces = List.copyOf(spaces);
        Roster roster = new Roster(0, members);
        Set<String> seen = new HashSet<>();
        for (SpaceRules each : spaces) {
            each.checkAgainst(roster);
            if (!seen.add(each.space())) {
                throw Member.wrong("the space '" + each.space() + "' is listed twice; list it once");
            } else if (each.rule().isPresent()) {
                throw Member.wrong("the space '" + each.space() + "' has a module; propose it after the founding");
            }
        }
    }

    /// Founds a ledger with a new id.
    ///
    /// @param name its name
    /// @param members the first members
    /// @param spaces the first spaces
    /// @return the founding
    public static Founding of(String name, List<Member> members, List<SpaceRules> spaces) {
        return new Founding(name, UUID.randomUUID().toString(), members, spaces);
    }

    /// Reads a founding file.
    ///
    /// @param file as `hypha ledger found` writes it
    /// @return the founding
    /// @throws LedgerException if it is no such file
    public static Founding read(Path file) {
        return Documents.read(file, Founding.class, "HYP-LEDGER-001");
    }

    /// Reads the content of a founding file.
    ///
    /// @param json from [#toJson]
    /// @return the founding
    /// @throws LedgerException if it is something else
    public static Founding parse(String json) {
        return Documents.parse(json, "the text", Founding.class, "HYP-LEDGER-001");
    }

    /// The content of its file, which is no secret.
    ///
    /// @return JSON
    public String toJson() {
        return Documents.write(this);
    }

    /// The id of the ledger. Blanks, line ends and the encoding of the file do not change it.
    ///
    /// @return the SHA-256 of the components, in lower case
    public String id() {
        return Hashes.nameOf(Documents.canonical(this).getBytes(UTF_8));
    }

    /// The first roster.
    ///
    /// @return the roster with the number 0
    public Roster roster() {
        return new Roster(0, members);
    }
}
