package dev.hypha.stream.internal.worker;

import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.files.BucketReader;
import dev.hypha.stream.internal.files.FourthReleaseMarks;
import dev.hypha.stream.internal.files.Marks;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.UploadPause;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.Checkpoint.Latest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How far the workers had read each input at a checkpoint, and with which [StreamDefaults] and [UploadPause].
public final class StoredPositions {
    /// The defaults are stored as the name of a partition that no source has, which released nodes pass over. The
    /// manifest cannot have them, as a released driver writes it during an upgrade.
    private static final String DEFAULTS = "\0defaults ";

    /// The [UploadPause] is stored in the same way.
    private static final String UPLOAD_PAUSE = "\0upload pause ";

    /// What one worker has stored for one input.
    ///
    /// @param times by the id of the partition
    /// @param defaults empty if the second or the third release has stored it
    /// @param uploadPause empty unless the input is a bucket, and a release after the fifth has stored it
    @SuppressWarnings("ArrayRecordComponent") // positions are not compared
    record Position(
            byte[] ofSource,
            Map<String, Latest> times,
            Optional<StreamDefaults> defaults,
            Optional<UploadPause> uploadPause) {
        byte[] bytes() {
            ByteWriter out = new ByteWriter().block(ofSource);
            times.forEach((id, latest) -> out.text(id).number(latest.time()).number(latest.seenAt()));
            defaults.ifPresent(known -> out.text(DEFAULTS + known).number(0).number(0));
            uploadPause.ifPresent(
                    known -> out.text(UPLOAD_PAUSE + known).number(0).number(0));
            return out.take();
        }

        static Position read(byte[] bytes) {
            ByteReader in = new ByteReader(bytes);
            byte[] ofSource = in.block();
            Map<String, Latest> times = new HashMap<>();
            Optional<StreamDefaults> defaults = Optional.empty();
            Optional<UploadPause> uploadPause = Optional.empty();
            while (in.hasMore()) {
                String id = in.text();
                Latest latest = new Latest(in.number(), in.number());
                if (id.startsWith(DEFAULTS)) {
                    defaults = Optional.of(StreamDefaults.valueOf(id.substring(DEFAULTS.length())));
                } else if (id.startsWith(UPLOAD_PAUSE)) {
                    uploadPause = Optional.of(UploadPause.valueOf(id.substring(UPLOAD_PAUSE.length())));
                } else {
                    times.put(id, latest);
                }
            }
            return new Position(ofSource, times, defaults, uploadPause);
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

    /// Gives a plan the rules with which its job has begun.
    public void restoreRules(Plan plan) {
        plan.restore(defaults(), uploadPause(plan));
    }

    /// The checkpoints of the second and the third release differ only in their positions of files.
    private StreamDefaults defaults() {
        return byInput.values().stream()
                .flatMap(List::stream)
                .flatMap(position -> position.defaults.stream())
                .findFirst()
                .orElseGet(() -> Marks.areOfSecondRelease(ofSources(Marks.SOURCE_KIND))
                        ? StreamDefaults.SECOND_RELEASE
                        : StreamDefaults.CURRENT);
    }

    /// The fourth and the fifth release have not stored it. Without a trace of the fourth, the job gets the rule that
    /// makes no event late.
    private UploadPause uploadPause(Plan plan) {
        return byInput.values().stream()
                .flatMap(List::stream)
                .flatMap(position -> position.uploadPause.stream())
                .findFirst()
                .orElseGet(() -> plan.hasUnknownPauses()
                                && (hasFollowedClockEarly()
                                        || FourthReleaseMarks.are(ofSources(BucketReader.SOURCE_KIND)))
                        ? UploadPause.NONE
                        : UploadPause.DAY);
    }

    /// Whether event time had passed all events of a bucket sooner than [UploadPause#DAY] allows.
    private boolean hasFollowedClockEarly() {
        Checkpoint.Moment moment = checkpoint.moment();
        Latest latest = moment.inputs().values().stream().reduce(Latest.NONE, Latest::max);
        long passed = moment.eventTime() - latest.time();
        return !ofSources(BucketReader.SOURCE_KIND).isEmpty()
                && latest.time() != Long.MIN_VALUE
                && moment.eventTime() > latest.time()
                && passed <= moment.now() - latest.seenAt()
                && moment.now() - latest.seenAt() < UploadPause.DAY.millis();
    }

    private List<byte[]> ofSources(String kind) {
        return checkpoint.shapes().entrySet().stream()
                .filter(input -> kind.equals(input.getValue().get("source")))
                .flatMap(input -> of(input.getKey()).stream())
                .map(Position::ofSource)
                .toList();
    }
}
