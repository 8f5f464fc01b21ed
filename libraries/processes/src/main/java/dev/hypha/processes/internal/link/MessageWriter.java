package dev.hypha.processes.internal.link;

import dev.hypha.Failure;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingBody;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Writes one message: the length of its body, its kind, and the body.
public final class MessageWriter extends FrameWriter {
    static final int HEADER_BYTES = Integer.BYTES + 1;
    static final List<Message.Kind> KINDS = List.of(Message.Kind.values());

    private MessageWriter(ValueCodec values) {
        super(values, ByteBuffer.allocate(256));
    }

    /// Returns the bytes for [Link#write].
    public static ByteBuffer encode(Message.Kind kind, ValueCodec values, Consumer<MessageWriter> body) {
        MessageWriter out = new MessageWriter(values);
        out.writeInt(0);
        out.writeByte((byte) KINDS.indexOf(kind));
        body.accept(out);
        return out.buffer().putInt(0, out.buffer().position() - HEADER_BYTES).flip();
    }

    /// Writes a failure as one node does for another.
    public void writeFailure(Failure failure) {
        OutcomeFrame.writeFailure(0, failure, true, this);
        if (failure instanceof Failure.Threw threw) {
            ThrownFields.write(threw.thrown(), this);
        }
    }

    public void writeTexts(List<String> texts) {
        writeVarInt(texts.size());
        texts.forEach(this::writeString);
    }

    public void writeMap(Map<String, String> map) {
        writeVarInt(map.size());
        map.forEach((key, value) -> {
            writeString(key);
            writeString(value);
        });
    }

    /// Of the header of a frame, only the kind of its failure is needed.
    @Override
    public void begin(byte type, int flags, long id) {
        writeByte((byte) flags);
    }

    @Override
    public void append(OutgoingBody body) {
        throw new UnsupportedOperationException("a message takes no buffer of a connection");
    }
}
