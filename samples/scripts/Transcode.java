import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Converts each video of a folder to MP4, and goes on where it was stopped: hypha run [--ssh HOSTS] Transcode.java IN OUT
class Transcode {
    @DistributedFunction(idempotent = true, timeLimit = "1h")
    static DataFile toMp4(DataFile video) throws IOException, InterruptedException {
        Path mp4 = TaskContext.current().folder().resolve(video.name() + ".mp4");
        TaskContext.current().run("ffmpeg", "-v", "error", "-i", video, mp4);
        return DataFile.of(mp4);
    }

    public static void main(String[] arguments) throws IOException {
        List<Path> videos = Files.list(Path.of(arguments[0])).filter(Files::isRegularFile).toList();
        try (DistributedRuntime runtime = DistributedRuntime.open();
                JoinScope<DataFile> scope = runtime.<DataFile>scope().remember(Path.of(arguments[1], ".remembered"));
                ProgressLine progress = ProgressLine.of(scope, videos.size())) {
            for (var each : scope.eachInput(videos, video -> TranscodeCalls.toMp4(DataFile.of(video)).retrying(RetryPolicy.upTo(3))))
                if (each.outcome() instanceof Outcome.Success(var mp4)) mp4.saveAs(Path.of(arguments[1], mp4.name()));
                else if (each.outcome() instanceof Outcome.Failed(var _, var why)) progress.print(each.input() + ": " + why.message());
            if (scope.counts().failed() > 0) throw new IOException("some videos were not converted");
        }
    }
}
