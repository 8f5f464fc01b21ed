package dev.hypha.processes.internal.link;

import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.WireReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a child learns of a call beside its arguments.
///
/// @param remaining until its deadline
/// @param restored the encoded checkpoint of an earlier attempt
/// @param logContext the entries of the MDC
public record CallHeader(
        long function,
        TaskId id,
        int attempt,
        Optional<String> name,
        String caller,
        List<String> callerIdentities,
        Optional<Duration> remaining,
        Optional<Duration> timeLimit,
        Optional<ByteBuffer> restored,
        Map<String, String> logContext) {

    /// Writes the header of the call that runs on this thread.
    public static void write(long function, RelayedCall call, MessageWriter out) {
        TaskContext task = call.task();
        out.writeLong(function);
        out.writeLong(task.id().origin());
        out.writeLong(task.id().sequence());
        out.writeVarInt(task.attempt());
        out.writeString(task.name().orElse(null));
        out.writeString(task.caller().name());
        out.writeTexts(task.callerIdentities());
        writeTime(task.remaining(), out);
        writeTime(call.timeLimit(), out);
        out.writeBytes(call.restored()
                .map(it -> ByteBuffer.allocate(it.remaining()).put(it).array())
                .orElse(null));
        out.writeMap(LogLine.currentContext());
    }

    public static CallHeader read(Message message) {
        WireReader in = message.body();
        return new CallHeader(
                in.readLong(),
                new TaskId(in.readLong(), in.readLong()),
                in.readVarInt(),
                Optional.ofNullable(in.readString()),
                in.readText(),
                message.readTexts(),
                readTime(in),
                readTime(in),
                Optional.ofNullable(in.readBytes()).map(ByteBuffer::wrap),
                message.readMap());
    }

    private static void writeTime(Optional<Duration> time, MessageWriter out) {
        out.writeBoolean(time.isPresent());
        time.ifPresent(it -> out.writeLong(TimeLimit.saturatedNanos(it)));
    }

    private static Optional<Duration> readTime(WireReader in) {
        return in.readBoolean() ? Optional.of(Duration.ofNanos(in.readLong())) : Optional.empty();
    }
}
