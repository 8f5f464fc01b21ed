package dev.hypha.core.internal.frames;

import dev.hypha.security.Identity;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The chains of callers that have arrived over one connection, by their bytes, so that a repeated chain is not
/// decoded again. Used only on the connection's event loop.
public final class CallersTable {
    private static final int CHAINS_MAX = 256;

    private final Identity peer;
    private final Callers direct;
    private final Map<ByteBuffer, Callers> chains = new HashMap<>();

    /// @param peer the authenticated identity at the other end of the connection
    public CallersTable(Identity peer) {
        this.peer = peer;
        this.direct = Callers.of(List.of(), peer);
    }

    /// The callers if the peer names no other identity than its own.
    public Callers direct() {
        return direct;
    }

    /// Writes the identities that the receiver must check in addition to this node.
    public static void write(Callers callers, WireWriter out) {
        out.writeVarInt(callers.wireBytes());
        for (Identity each : callers.identities()) {
            out.writeString(each.uri());
        }
        for (Identity each : callers.lenient()) {
            out.writeString(Callers.LENIENT + each.uri());
        }
    }

    /// Reads what [#write] wrote, and adds the sender.
    public Callers read(WireReader in) {
        int length = in.readVarInt();
        if (length <= 0 || length > Callers.BYTES_MAX || length > in.remaining()) {
            throw new WireException("HYP-WIRE-003 callers in " + Integer.toUnsignedString(length)
                    + " bytes; allowed are 1 to " + Callers.BYTES_MAX + ", and " + in.remaining() + " are left");
        }
        ByteBuffer buffer = in.buffer();
        ByteBuffer bytes = buffer.slice(buffer.position(), length);
        @Nullable Callers known = chains.get(bytes);
        if (known != null) {
            buffer.position(buffer.position() + length);
            return known;
        }
        Callers fresh = callers(in, buffer.position() + length);
        if (chains.size() >= CHAINS_MAX) {
            chains.clear();
        }
        ByteBuffer kept = ByteBuffer.allocate(length).put(bytes).flip();
        chains.put(kept, fresh);
        return fresh;
    }

    private Callers callers(WireReader in, int end) {
        List<Identity> named = new ArrayList<>();
        List<Identity> lenient = new ArrayList<>();
        while (in.buffer().position() < end) {
            String text = in.readText();
            boolean isLenient = text.startsWith(Callers.LENIENT);
            String uri = isLenient ? text.substring(Callers.LENIENT.length()) : text;
            if (uri.isBlank() || named.size() + lenient.size() >= Callers.IDENTITIES_MAX) {
                throw new WireException("HYP-WIRE-003 a caller without a name, or more than " + Callers.IDENTITIES_MAX);
            }
            (isLenient ? lenient : named).add(new Identity(uri));
        }
        if (in.buffer().position() != end) {
            throw new WireException("HYP-WIRE-001 the last caller is longer than all of them");
        }
        return Callers.of(named, peer).behind(List.of(), lenient);
    }
}
