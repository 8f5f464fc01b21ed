package dev.hypha.ledger.host;

import dev.hypha.ledger.Founding;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.RosterChain;
import dev.hypha.security.internal.Ed25519;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The files of one member.
///
/// | file | content |
/// |---|---|
/// | `key.pem` | the private key; the only file that the others cannot replace |
/// | `member.json` | name, address and public key, for the others |
/// | `founding.json`, `rosters.json` | the ledger that it has joined, and where its members are now |
/// | `engine` | the state and the log |
/// | `engine.old` | the last state that was found wrong or outdated |
public final class MemberFolder {
    private static final String KEY = "key.pem";
    private static final String CARD = "member.json";
    private static final String FOUNDING = "founding.json";
    private static final String ROSTERS = "rosters.json";

    private final Path path;
    private final Member member;

    private MemberFolder(Path path) {
        this.path = path;
        if (!Files.exists(path.resolve(CARD))) {
            throw new LedgerException(
                    "HYP-LEDGER-001 " + path + " is not the folder of a member; 'hypha ledger init' makes one");
        }
        this.member = Member.read(path.resolve(CARD));
    }

    /// Makes the key of a new member.
    ///
    /// @param path a folder without a key; it is created
    /// @param name the name of the member
    /// @param address where the others will reach it, as `HOST:PORT`
    /// @param weight the weight that it asks for
    /// @return the folder
    public static MemberFolder create(Path path, String name, String address, long weight) {
        KeyPair pair = Ed25519.generate();
        Member member = new Member(name, address, Ed25519.text(pair.getPublic()), weight);
        Path key = path.resolve(KEY);
        if (Files.exists(key)) {
            throw new LedgerException(
                    "HYP-LEDGER-001 " + key + " exists, and a key is never replaced; name another folder");
        }
        if (Files.exists(path.resolve(CARD))) {
            var _ = Member.read(path.resolve(CARD)); // another kind of file must not be replaced
        }
        try {
            AtomicFiles.createFolders(path);
            Ed25519.write(key, pair.getPrivate());
        } catch (IOException e) {
            throw trouble(key, e);
        }
        write(path.resolve(CARD), member.toJson());
        return new MemberFolder(path);
    }

    /// Opens a folder.
    ///
    /// @param path as [#create] has left it
    /// @return the folder
    public static MemberFolder open(Path path) {
        return new MemberFolder(path);
    }

    /// Where it is.
    ///
    /// @return as it was given
    public Path path() {
        return path;
    }

    /// The file that the other members need.
    ///
    /// @return for [Member#read]
    public Path memberFile() {
        return path.resolve(CARD);
    }

    /// The member as it has introduced itself. A roster may give it another address and weight.
    ///
    /// @return the member
    public Member member() {
        return member;
    }

    /// Prepares the member for a ledger. A member whose peers have all moved is prepared again in the same way.
    ///
    /// @param founding that of the ledger
    /// @param latest any receipt of a roster that has this member; not needed by founders
    /// @return the latest roster that it knows
    /// @throws LedgerException if the receipt is refused, or that roster does not have this member
    public Roster join(Founding founding, Optional<Receipt> latest) {
        Roster roster = latest.map(receipt -> receipt.verify(founding)).orElseGet(founding::roster);
        if (Files.exists(path.resolve(FOUNDING))) {
            if (!founding().id().equals(founding.id())) {
                throw new LedgerException("HYP-LEDGER-001 " + path + " belongs to the ledger "
                        + founding().id() + "; make a new folder and key for " + founding.id());
            }
            roster = roster().number() > roster.number() ? roster() : roster;
        }
        checkMemberOf(roster);
        write(path.resolve(FOUNDING), founding.toJson());
        latest.ifPresent(receipt -> remember(new RosterChain(receipt.rosters())));
        return roster;
    }

    void checkMemberOf(Roster roster) {
        if (roster.member(member.name())
                .filter(listed -> listed.key().equals(member.key()))
                .isEmpty()) {
            throw new LedgerException(
                    "HYP-LEDGER-006 roster " + roster.number() + " has " + roster.names() + ", but not "
                            + member.name() + " with the key of " + path + "; have a member propose " + memberFile()
                            + ", and join with a --receipt from after its approval");
        }
    }

    /// The ledger that it has joined.
    ///
    /// @return its founding
    public Founding founding() {
        if (!Files.exists(path.resolve(FOUNDING))) {
            throw new LedgerException("HYP-LEDGER-001 " + path + " belongs to no ledger yet; run 'hypha ledger join'");
        }
        return Founding.read(path.resolve(FOUNDING));
    }

    private RosterChain chain() {
        return Files.exists(path.resolve(ROSTERS))
                ? RosterChain.read(path.resolve(ROSTERS))
                : new RosterChain(List.of());
    }

    /// The latest roster that is known to have taken office.
    Roster roster() {
        return chain().verify(founding());
    }

    synchronized void remember(RosterChain chain) {
        if (chain.rosters().size() > chain().rosters().size()) {
            write(path.resolve(ROSTERS), chain.toJson());
        }
    }

    PrivateKey key() {
        Path file = path.resolve(KEY);
        try {
            return Ed25519.read(file)
                    .filter(pair -> Ed25519.text(pair.getPublic()).equals(Ed25519.text(member.publicKey())))
                    .map(KeyPair::getPrivate)
                    .orElseThrow(() -> new LedgerException("HYP-LEDGER-001 " + file + " is not the private key of "
                            + memberFile() + "; restore it from your backup"));
        } catch (IOException e) {
            throw trouble(file, e);
        }
    }

    Path engine() {
        return path.resolve("engine");
    }

    /// Moves the state away, for whoever wants to find out what was wrong with it.
    void setStateAside() {
        Path old = path.resolve("engine.old");
        try {
            if (Files.isRegularFile(old.resolve("hiero.log"))) {
                try (DirectoryStream<Path> own = Files.newDirectoryStream(old, "{saved,events,hiero*.log*}")) {
                    for (Path each : own) {
                        NodeFolder.deleteTree(each);
                    }
                }
            }
            try {
                Files.move(engine(), Files.isRegularFile(old) ? besideOld() : old, StandardCopyOption.REPLACE_EXISTING);
            } catch (DirectoryNotEmptyException e) {
                Files.move(engine(), besideOld()); // what is left there belongs to others
            }
        } catch (IOException e) {
            throw trouble(old, e);
        }
    }

    private Path besideOld() {
        return path.resolve("engine.old-" + UUID.randomUUID());
    }

    private static void write(Path file, String json) {
        try {
            AtomicFiles.replace(file, json + "\n", AtomicFiles.USUAL);
        } catch (IOException e) {
            throw trouble(file, e);
        }
    }

    static LedgerException trouble(Path file, IOException cause) {
        return new LedgerException("HYP-LEDGER-001 " + file + " cannot be used: " + FileTrouble.of(cause));
    }
}
