package dev.hypha.ledger;

import dev.hypha.ledger.internal.proof.RegisterCell;
import dev.hypha.security.internal.Ed25519;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.Base64;
import java.util.regex.Pattern;

/// One organisation in a ledger.
///
/// @param name 1 to 32 of the characters `a-z 0-9 -`
/// @param address where the other members reach it, as `HOST:PORT`
/// @param key its public key of Ed25519, in Base64
/// @param weight its share of the votes, from 1 to [#WEIGHT_MAX]
public record Member(String name, String address, String key, long weight) {
    /// The largest weight, and the most tokens that a ledger can have. Every reader of JSON keeps it exact.
    public static final long WEIGHT_MAX = 1_000_000_000_000_000L;

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
    private static final Pattern ADDRESS = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}:[1-9]\\d{0,4}");

    /// Checks the components.
    public Member {
        checkName("a member", name);
        if (!ADDRESS.matcher(address).matches() || portOf(address) > 65_535) {
            throw wrong("the address of " + name + " must be a name or an IPv4 address in lower case with a port, such"
                    + " as ledger.example.com:7200, was '" + address + "'");
        } else if (Ed25519.parse(key).isEmpty()) {
            throw wrong("the key of " + name + " is not a public key of Ed25519; 'hypha ledger init' makes one");
        } else if (weight < 1 || weight > WEIGHT_MAX) {
            throw wrong("the weight of " + name + " must be from 1 to " + WEIGHT_MAX + ", was " + weight);
        }
    }

    static void checkName(String of, String name) {
        if (!NAME.matcher(name).matches() || name.equals(RegisterCell.SYSTEM)) {
            throw wrong("the name of " + of + " has 1 to 32 of the characters a-z 0-9 -, and is not 'ledger'; was '"
                    + name + "'");
        }
    }

    static LedgerException wrong(String why) {
        return new LedgerException("HYP-LEDGER-006 " + why);
    }

    /// Reads the file with which an organisation introduces itself.
    ///
    /// @param file `member.json` of its folder
    /// @return the member
    /// @throws LedgerException if it is no such file
    public static Member read(Path file) {
        return Documents.read(file, Member.class, "HYP-LEDGER-001");
    }

    /// The content of its file, which is no secret.
    ///
    /// @return JSON
    public String toJson() {
        return Documents.write(this);
    }

    /// The same member with another weight.
    ///
    /// @param other the weight
    /// @return the member
    public Member withWeight(long other) {
        return new Member(name, address, key, other);
    }

    /// The same member with another address.
    ///
    /// @param other the address
    /// @return the member
    public Member withAddress(String other) {
        return new Member(name, other, key, weight);
    }

    /// The first part of the address.
    ///
    /// @return a name or an IP address
    public String host() {
        return address.substring(0, address.indexOf(':'));
    }

    /// The second part of the address.
    ///
    /// @return the port
    public int port() {
        return portOf(address);
    }

    private static int portOf(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    /// The key as an object.
    ///
    /// @return the key
    public PublicKey publicKey() {
        return Ed25519.parse(key).orElseThrow();
    }

    /// The number by which an engine knows the member. It is a part of the key, so nobody has to assign it.
    ///
    /// @return not negative, and different for all members of a roster
    public int number() {
        byte[] encoded = Base64.getDecoder().decode(key);
        return ByteBuffer.wrap(encoded).getInt(encoded.length - 32) >>> 1;
    }
}
