package dev.hypha.stream.internal.worker;

import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.files.Marks;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.Checkpoint.Latest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How far the workers had read each input at a checkpoint, and with which [StreamDefaults].
public final class StoredPositions {
    /// The defaults are stored as the name of a partition that no source has, which released nodes pass over. The
    /// manifest cannot have them, as a released driver writes it during an upgrade.
    private static final String DEFAULTS = "\0defaults ";

    /// What one worker has stored for one input.
    ///
    /// @param times by the id of the partition
    /// @param defaults empty if the second or the third release has stored it
    @SuppressWarnings("ArrayRecordComponent") // positions are not compared
    record Position(byte[] ofSource, Map<String, Latest> times, Optional<StreamDefaults> defaults) {
        byte[] bytes() {
            ByteWriter out = new ByteWriter().block(ofSource);
            times.forEach((id, latest) -> out.text(id).number(latest.time()).number(latest.seenAt()));
            defaults.ifPresent(known -> out.text(DEFAULTS + known).number(0).number(0));
            return out.take();
        }

        static Position read(byte[] bytes) {
            ByteReader in = new ByteReader(bytes);
            byte[] ofSource = in.block();
            Map<String, Latest> times = new HashMap<>();
            Optional<StreamDefaults> defaults = Optional.empty();
            while (in.hasMore()) {
                String id = in.text();
                Latest latest = new Latest(in.number(), in.number());
                if (id.startsWith(DEFAULTS)) {
                    defaults = Optional.of(StreamDefaults.valueOf(id.substring(DEFAULTS.length())));
                } else {
                    times.put(id, latest);
                }
            }
            return new Position(ofSource, times, defaults);
        }
    }

    private final Checkpoint checkpoint;
    private final Map<String, List<Position>> byInput = new HashMap<>();

    /// Reads them from the job's store.
    public StoredPositions(Job job, Checkpoint checkpoint) {
        this.checkpoint = checkpoint;
        checkpoint.shares().stream()
                .flatMap(share -> share.positions().stream())
                .forEach(chunk -> {
                    ByteReader in =
                            new ByteReader(new Archive(job.store().orElseThrow(), checkpoint.scope()).read(chunk));
                    while (in.hasMore()) {
                        byInput.computeIfAbsent(in.text(), _ -> new ArrayList<>())
                                .add(Position.read(in.block()));
                    }
                });
    }

    List<Position> of(String input) {
        return byInput.getOrDefault(input, List.of());
    }

    /// The checkpoints of the second and the third release differ only in their positions of files.
    public StreamDefaults defaults() {
        return byInput.values().stream()
                .flatMap(List::stream)
                .flatMap(position -> position.defaults.stream())
                .findFirst()
                .orElseGet(() ->
                        Marks.areOfSecondRelease(ofFiles()) ? StreamDefaults.SECOND_RELEASE : StreamDefaults.CURRENT);
    }

    private List<byte[]> ofFiles() {
        return checkpoint.shapes().entrySet().stream()
                .filter(input -> Marks.SOURCE_KIND.equals(input.getValue().get("source")))
                .flatMap(input -> of(input.getKey()).stream())
                .map(Position::ofSource)
                .toList();
    }
}
