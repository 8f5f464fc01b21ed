package dev.hypha.ledger.spi;

import dev.hypha.ledger.Member;
import dev.hypha.ledger.Proof;
import dev.hypha.ledger.Roster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Gives all members the same commands in the same order, while less than a third of the weight lies. After each round
/// of commands, the members sign their state. Thread safe.
public interface LedgerEngine extends AutoCloseable {
    /// The size of the largest command.
    int COMMAND_BYTES_MAX = 400_000;

    /// Loads the stored state, and begins to take part.
    ///
    /// @param roster the latest one that is known to have taken office; an engine whose state is older ends with
    ///     [End#OUTDATED]
    /// @param application receives the commands
    void start(Roster roster, Application application);

    /// Sends a command, without waiting. It may be lost or repeated.
    ///
    /// @param command must not be changed afterwards
    void submit(byte[] command);

    /// Proves a cell of the latest signed state, which is at least that of the last [Application#signed].
    ///
    /// @param key the key of the cell
    /// @return empty if that state has no such cell; fails if there is no signed state at the moment
    CompletableFuture<Optional<Proven>> prove(String key);

    /// What the engine does.
    ///
    /// @return `active` if it takes part; otherwise a word for operators
    String state();

    /// The members of which it has had news in the last ten seconds.
    ///
    /// @return their names
    List<String> heard();

    /// Stops taking part. An engine that needs a process of its own may go on until that ends.
    @Override
    void close();

    /// A cell with its proof.
    ///
    /// @param value the value of the cell
    /// @param proof signed by the current roster
    @SuppressWarnings("ArrayRecordComponent") // it only carries the bytes to their reader
    record Proven(byte[] value, Proof proof) {}

    /// Why an engine cannot go on in its process.
    enum End {
        /// The roster changes. It goes on after a restart.
        RESTART,
        /// Its state differs from that of the others. It must restart without it.
        DIVERGED,
        /// It has missed a change of the roster. It must restart without its state.
        OUTDATED,
        /// Its member is not in the roster.
        REMOVED,
        /// No state has enough signatures, or there is a fault that a restart would not mend.
        BROKEN
    }

    /// The state machine of a ledger. One thread at a time changes its state.
    interface Application {
        /// Replaces all that it knows: at the start, and after the engine has fetched the state of others.
        ///
        /// @param state empty at the founding
        /// @return the roster of that state
        Roster reload(Cells state);

        /// Applies a command. It throws nothing for any bytes.
        ///
        /// @param author the member that has signed it
        /// @param command untrusted
        void apply(String author, byte[] command);

        /// Stores what the commands of a round have changed.
        ///
        /// @param round larger than the one before
        /// @param state receives the changes
        /// @return true if the engine should soon stop all members at the same round, and [#changeRoster]
        boolean endRound(long round, Cells state);

        /// Lets the next roster take office, between two rounds.
        ///
        /// @param state receives the changes
        /// @return the new roster
        Roster changeRoster(Cells state);

        /// Reports that more than two thirds of the weight have signed the state that this member has after a round.
        ///
        /// @param round the round; not each is reported
        void signed(long round);

        /// Looks for later rosters in a state that a peer has sent, and remembers those that are proven.
        ///
        /// @param state untrusted
        /// @return true if there are some, so that this member is [End#OUTDATED]
        boolean learnRosters(Cells state);

        /// Reports that the engine cannot go on.
        ///
        /// @param end what must happen
        /// @param why for the log
        void ended(End end, String why);
    }

    /// Creates the engine of a member. Listed in `META-INF/services`.
    interface Provider {
        /// Creates an engine that has not started.
        ///
        /// @param context its member
        /// @return the engine
        LedgerEngine create(Context context);
    }

    /// What an engine needs of its member.
    ///
    /// @param self the member
    /// @param key its private key
    /// @param folder for the engine's files alone
    /// @param bind the only address at which the engine may listen; if empty, that of the member in the roster
    record Context(Member self, PrivateKey key, Path folder, Optional<InetSocketAddress> bind) {
        /// Leaves the key out.
        @Override
        public String toString() {
            return "the member " + self.name() + " in " + folder;
        }
    }
}
