import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.Pipeline;

/// Converts each video of a folder to MP4, and goes on where it was stopped: hypha run Transcode.java IN OUT
class Transcode {
    @DistributedFunction(idempotent = true, timeLimit = "1h")
    static DataFile toMp4(DataFile video) throws IOException, InterruptedException {
        Path mp4 = TaskContext.current().folder().resolve(video.name() + ".mp4");
        TaskContext.current().run("ffmpeg", "-v", "error", "-i", video, mp4);
        return DataFile.of(mp4);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path in = Path.of(arguments[0]);
        Path out = Path.of(arguments[1]);
        List<Path> videos = Files.list(in).filter(Files::isRegularFile).sorted().toList();
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime).remember(out.resolve(".remembered"))) {
            pipeline.forEach(
                    videos,
                    video -> TranscodeCalls.toMp4(DataFile.of(video)),
                    (_, mp4) -> mp4.saveAs(out.resolve(mp4.name())));
        }
    }
}
