package dev.hypha.coordination.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// One node's part of a consensus algorithm. It runs any number of groups. Thread safe.
public interface ConsensusEngine extends AutoCloseable {

    /// Opens this member's replica of a group, and creates it if it is not stored. If its files cannot be used, the
    /// group reports this in its [Group#state].
    ///
    /// @param <C> the type of commands
    /// @param <R> the type of their results
    /// @param group its name
    /// @param members the ids of the first members; empty to wait until a leader adds this member. Stored members
    ///     override them
    /// @param replica receives the commands
    /// @return the group
    <C, R> Group<C, R> open(String group, Set<String> members, Replica<C, R> replica);

    /// Whether a group has files on this node.
    ///
    /// @param group its name
    /// @return false if [#open] would create it
    boolean isStored(String group);

    /// Closes a group if it is open, and deletes its files.
    ///
    /// @param group its name
    void delete(String group);

    /// The address at which the engines of other nodes reach this one.
    ///
    /// @return a text for their [#locate]
    String address();

    /// Tells the engine the address of another member. Addresses may change at each restart.
    ///
    /// @param member the member's id
    /// @param address its [#address]
    void locate(String member, String address);

    @Override
    void close();

    /// Starts the engines of one algorithm. Listed in `META-INF/services`.
    interface Provider {
        /// The value of `coordination.algorithm` that selects this engine.
        ///
        /// @return in lower case
        String algorithm();

        /// Starts an engine without groups.
        ///
        /// @param context its settings
        /// @return the engine
        ConsensusEngine start(EngineContext context);

        /// Applies what a stopped member has stored of a group to a replica, including the commands that it did not
        /// know to be committed. Changes no file. An engine without folders keeps this default.
        ///
        /// @param <C> the type of commands
        /// @param folder what [EngineContext#folder] was for the member
        /// @param group its name
        /// @param replica an empty replica
        /// @return empty if the folder has no files of this engine for the group
        /// @throws IOException if the files cannot be read, or give no state at all
        default <C> Optional<Replayed> replay(Path folder, String group, Replica<C, ?> replica) throws IOException {
            return Optional.empty();
        }
    }

    /// How far [Provider#replay] came.
    ///
    /// @param term the term of the last entry
    /// @param index its position in the log
    /// @param damage why later entries could not be read; empty if there are none
    record Replayed(long term, long index, Optional<String> damage) {}
}
