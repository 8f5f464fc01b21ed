package dev.hypha.processes.internal.link;

import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.WireReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a child learns of a call beside its arguments.
///
/// @param remaining until its deadline
/// @param restored the encoded checkpoint of an earlier attempt
/// @param logContext the entries of the MDC
/// @param units those that it holds of each named resource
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
        Map<String, String> logContext,
        Map<String, List<Integer>> units) {

    /// Writes the header of the call that runs on this thread.
    ///
    /// @param extra is added to its time limit
    public static void write(long function, RelayedCall call, Duration extra, MessageWriter out) {
        TaskContext task = call.task();
        out.writeLong(function);
        out.writeLong(task.id().origin());
        out.writeLong(task.id().sequence());
        out.writeVarInt(task.attempt());
        out.writeString(task.name().orElse(null));
        out.writeString(task.caller().name());
        out.writeTexts(task.callerIdentities());
        writeTime(task.remaining(), out);
        writeTime(call.timeLimit().map(extra::plus), out);
        out.writeBytes(call.restored()
                .map(it -> ByteBuffer.allocate(it.remaining()).put(it).array())
                .orElse(null));
        out.writeMap(LogLine.currentContext());
        Map<String, List<Integer>> units = call.units();
        out.writeVarInt(units.size());
        units.forEach((resource, numbers) -> {
            out.writeString(resource);
            out.writeVarInt(numbers.size());
            numbers.forEach(out::writeVarInt);
        });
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
                message.readMap(),
                readUnits(in));
    }

    private static Map<String, List<Integer>> readUnits(WireReader in) {
        Map<String, List<Integer>> units = new HashMap<>();
        for (int left = in.readVarInt(); left > 0; left--) {
            units.put(
                    in.readText(),
                    Stream.generate(in::readVarInt).limit(in.readVarInt()).toList());
        }
        return units;
    }

    private static void writeTime(Optional<Duration> time, MessageWriter out) {
        out.writeBoolean(time.isPresent());
        time.ifPresent(it -> out.writeLong(TimeLimit.saturatedNanos(it)));
    }

    private static Optional<Duration> readTime(WireReader in) {
        return in.readBoolean() ? Optional.of(Duration.ofNanos(in.readLong())) : Optional.empty();
    }
}
