package dev.hypha.ledger.hiero;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hedera.pbj.runtime.io.ReadableSequentialData;
import com.hedera.pbj.runtime.io.buffer.Bytes;
import com.swirlds.state.merkle.StateUtils;
import com.swirlds.state.merkle.VirtualMapState;
import com.swirlds.virtualmap.VirtualMap;
import dev.hypha.ledger.Proof;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.spi.Cells;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The cells of a ledger, as one table of Hiero's Merkle map.
record HieroCells(VirtualMapState state) implements Cells {
    private static final int TAG = (Hashes.TABLE << 3) | 2;

    private static Bytes keyOf(String key) {
        return Bytes.wrap(key.getBytes(UTF_8));
    }

    @Override
    public Optional<byte[]> get(String key) {
        return Optional.ofNullable(state.getKv(Hashes.TABLE, keyOf(key))).map(Bytes::toByteArray);
    }

    @Override
    public void put(String key, byte[] value) {
        state.updateKv(Hashes.TABLE, keyOf(key), Bytes.wrap(value));
    }

    @Override
    public void remove(String key) {
        state.removeKv(Hashes.TABLE, keyOf(key));
    }

    @Override
    public void forEach(BiConsumer<String, byte[]> reader) {
        VirtualMap map = state.getRoot();
        long last = map.getMetadata().getLastLeafPath();
        for (long path = Math.max(1, map.getMetadata().getFirstLeafPath()); path <= last; path++) {
            var leaf = Objects.requireNonNull(map.getRecords().findLeafRecord(path));
            ReadableSequentialData key = leaf.keyBytes().toReadableSequentialData();
            if (key.readVarInt(false) == TAG) {
                reader.accept(
                        key.readBytes(key.readVarInt(false)).asUtf8String(),
                        StateUtils.unwrap(leaf.valueBytes()).toByteArray());
            }
        }
    }

    /// The neighbours on the way from a cell to the root of a hashed state.
    List<Proof.Sibling> pathOf(String key) {
        return state.getMerkleProof(state.getKvPath(Hashes.TABLE, keyOf(key))).siblingHashes().stream()
                .map(each -> new Proof.Sibling(
                        each.isLeft(), HexFormat.of().formatHex(each.hash().copyToByteArray())))
                .toList();
    }
}
