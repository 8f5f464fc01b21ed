package dev.hypha.ledger;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The members `a` to `d` of a ledger under test, and what can happen to them.
public interface Members extends AutoCloseable {
    List<String> FOUNDERS = List.of("a", "b", "c", "d");

    /// All write everywhere, except in `releases` and `private`.
    List<SpaceRules> SPACES = List.of(
            SpaceRules.open("*"),
            SpaceRules.approvedBy("releases", 3),
            new SpaceRules("private", List.of("a"), 0, Optional.empty()));

    Founding founding();

    /// The ledger as the programs of one member see it.
    Ledger of(String member);

    /// Makes the key of a newcomer.
    Member introduce(String member);

    /// Starts a newcomer.
    void join(String member, Receipt latest);

    void kill(String member);

    void start(String member);

    /// Deletes everything that a killed member has, except for its key and the founding.
    void wipe(String member) throws IOException;

    /// Puts bytes into the log in the name of a member.
    void lie(String member, List<byte[]> commands);

    @Override
    void close();
}
