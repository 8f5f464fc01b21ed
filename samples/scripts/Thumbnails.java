import module java.base;
import module java.desktop;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;

/// Makes a JPEG for each image of a folder: hypha run [--ssh HOSTS] Thumbnails.java IN OUT
/// Images travel as bytes, so workers need no shared disk, and a second run converts only what is new or changed.
class Thumbnails {
    @DistributedFunction(idempotent = true)
    static byte[] shrink(byte[] file, int pixels) throws IOException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(file));
        if (image == null) throw new IOException("not an image");
        double scale = Math.min(1, (double) pixels / Math.max(image.getWidth(), image.getHeight()));
        int width = Math.max(1, (int) Math.round(scale * image.getWidth()));
        int height = Math.max(1, (int) Math.round(scale * image.getHeight()));
        var small = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        small.getGraphics().drawImage(image.getScaledInstance(width, height, Image.SCALE_SMOOTH), 0, 0, Color.WHITE, null);
        var jpeg = new ByteArrayOutputStream();
        ImageIO.write(small, "jpg", jpeg);
        return jpeg.toByteArray();
    }

    static Call<byte[]> callFor(File photo) {
        byte[] bytes = {};
        try {
            if (photo.length() > 60_000_000) throw new IOException("more than 60 MB");
            bytes = Files.readAllBytes(photo.toPath());
        } catch (IOException e) {
            ProgressLine.printAbove(System.out, photo + " is not read, and so counts as no image: " + e);
        }
        return ThumbnailsCalls.shrink(bytes, 256).named(photo.getName())
                .timeLimit(Duration.ofMinutes(1)).retrying(RetryPolicy.upTo(3).except(IOException.class));
    }

    public static void main(String[] arguments) throws IOException {
        File[] photos = arguments.length == 2 ? new File(arguments[0]).listFiles(File::isFile) : null;
        if (photos == null) throw new IllegalArgumentException("name a folder of images, and one for the thumbnails");
        Path out = Files.createDirectories(Path.of(arguments[1]));
        try (DistributedRuntime runtime = DistributedRuntime.open();
                JoinScope<byte[]> scope = runtime.<byte[]>scope().remember(out.resolve(".remembered"));
                ProgressLine progress = ProgressLine.of(scope, photos.length)) {
            for (var photo : scope.eachInput(Arrays.asList(photos), Thumbnails::callFor)) {
                switch (photo.outcome()) {
                    case Outcome.Success(var jpeg) -> Files.write(out.resolve(photo.input().getName() + ".jpg"), jpeg);
                    case Outcome.Failed(var _, var failure) -> progress.print(photo.input() + ": " + failure.message());
                }
            }
        }
    }
}
