import module java.base;
import module java.desktop;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.Pipeline;

/// Makes a JPEG for each image of a folder: hypha run [--ssh HOSTS] Thumbnails.java IN OUT
/// The images travel to the workers, which need no shared disk. A second run converts only what is new or changed.
class Thumbnails {
    @DistributedFunction(idempotent = true, timeLimit = "1m")
    static byte[] shrink(DataFile file, int pixels) throws IOException {
        BufferedImage image = ImageIO.read(file.path().toFile());
        if (image == null) {
            throw new IOException("not an image");
        }
        double scale = Math.min(1, (double) pixels / Math.max(image.getWidth(), image.getHeight()));
        int width = Math.max(1, (int) Math.round(scale * image.getWidth()));
        int height = Math.max(1, (int) Math.round(scale * image.getHeight()));
        Image scaled = image.getScaledInstance(width, height, Image.SCALE_SMOOTH);
        var small = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        small.getGraphics().drawImage(scaled, 0, 0, Color.WHITE, null);
        var jpeg = new ByteArrayOutputStream();
        ImageIO.write(small, "jpg", jpeg);
        return jpeg.toByteArray();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        File[] photos = arguments.length == 2 ? new File(arguments[0]).listFiles(File::isFile) : null;
        if (photos == null) {
            throw new IllegalArgumentException("name a folder of images, and one for the thumbnails");
        }
        Path out = Files.createDirectories(Path.of(arguments[1]));
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime).remember(out.resolve(".remembered"))) {
            pipeline.forEach(
                    Stream.of(photos).sorted().toList(),
                    Thumbnails::callFor,
                    (photo, jpeg) -> Files.write(out.resolve(photo.getName() + ".jpg"), jpeg));
        }
    }

    static Call<byte[]> callFor(File photo) {
        return ThumbnailsCalls.shrink(DataFile.of(photo.toPath()), 256).named(photo.getName());
    }
}
