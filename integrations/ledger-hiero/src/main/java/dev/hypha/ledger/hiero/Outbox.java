package dev.hypha.ledger.hiero;

import com.hedera.hapi.platform.event.StateSignatureTransaction;
import com.hedera.pbj.runtime.ParseException;
import com.hedera.pbj.runtime.io.buffer.Bytes;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.spi.LedgerEngine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.hiero.consensus.model.transaction.TimestampedTransaction;

/// The transactions that wait for this member's next event. The first byte of each says whether it is a command, or
/// the signature of a state. Any thread may add, without waiting for a lock, and one takes.
final class Outbox {
    /// The size of an event's transactions, unless it has only one.
    private static final int BATCH_BYTES = 200_000;

    static final int EVENT_BYTES_MAX = BATCH_BYTES + LedgerEngine.COMMAND_BYTES_MAX + 1;

    private static final long WAITING_BYTES_MAX = 32 << 20;
    private static final byte COMMAND = 'C';
    private static final byte SIGNATURE = 'S';
    private static final int SIGNATURE_BYTES = 64;

    private final Queue<Bytes> signatures = new ConcurrentLinkedQueue<>();
    private final Queue<Bytes> commands = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    /// Drops the command if too many wait. Its sender repeats it.
    void add(byte[] command) {
        if (bytes.get() < WAITING_BYTES_MAX && command.length <= LedgerEngine.COMMAND_BYTES_MAX) {
            commands.add(Bytes.wrap(new byte[] {COMMAND}).append(Bytes.wrap(command)));
            bytes.addAndGet(command.length + 1);
        }
    }

    void add(StateSignatureTransaction signature) {
        signatures.add(
                Bytes.wrap(new byte[] {SIGNATURE}).append(StateSignatureTransaction.PROTOBUF.toBytes(signature)));
    }

    boolean hasSignatures() {
        return !signatures.isEmpty();
    }

    /// Signatures come first, because no command is answered without them.
    List<TimestampedTransaction> take(Instant now) {
        List<TimestampedTransaction> batch = new ArrayList<>();
        for (long size = 0; size < BATCH_BYTES && !(signatures.isEmpty() && commands.isEmpty()); ) {
            boolean signature = !signatures.isEmpty();
            Bytes next = (signature ? signatures : commands).remove();
            bytes.addAndGet(signature ? 0 : -next.length());
            size += next.length();
            batch.add(new TimestampedTransaction(next, now));
        }
        return batch;
    }

    static Optional<byte[]> commandIn(Bytes transaction) {
        return transaction.length() > 0 && transaction.getByte(0) == COMMAND
                ? Optional.of(transaction.toByteArray(1, (int) transaction.length() - 1))
                : Optional.empty();
    }

    /// Hiero gives signatures to native code, so those of a wrong size are left out.
    static Optional<StateSignatureTransaction> signatureIn(Bytes transaction) {
        if (transaction.length() == 0 || transaction.getByte(0) != SIGNATURE) {
            return Optional.empty();
        }
        try {
            return Optional.of(StateSignatureTransaction.PROTOBUF.parse(
                            Bytes.wrap(transaction.toByteArray(1, (int) transaction.length() - 1))))
                    .filter(it -> it.round() > 0
                            && it.hash().length() == Hashes.BYTES
                            && it.signature().length() == SIGNATURE_BYTES);
        } catch (ParseException | RuntimeException e) {
            return Optional.empty();
        }
    }
}
