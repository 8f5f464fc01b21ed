package dev.hypha.bench.workloads;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.Size;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;

/// Functions that hold a decoded photo, and wait at different places.
final class Images {
    private static boolean hasModel;

    private Images() {}

    @DistributedFunction
    static long thumbnail(int input) throws Exception {
        return Concurrency.count("thumbnail", () -> shrink(photo()));
    }

    @DistributedFunction
    static long downloadFirst(int input) throws Exception {
        return Concurrency.count(
                "download-first",
                () -> shrink(ImageIO.read(new ByteArrayInputStream(SlowServer.download(Inputs.PHOTO, 100)))));
    }

    /// Asks a slow service about the image, and then goes on with it.
    @DistributedFunction
    static long serviceBetween(int input) throws Exception {
        return Concurrency.count("service-between", () -> {
            BufferedImage image = photo();
            var _ = SlowServer.download(Inputs.EMPTY, Size.of(4_000, 300));
            return shrink(image);
        });
    }

    /// The first call loads a model, and the others wait for it.
    @DistributedFunction
    static long lazyModel(int input) throws Exception {
        return Concurrency.count("lazy-model", () -> {
            BufferedImage image = photo();
            loadModel();
            return shrink(image);
        });
    }

    private static synchronized void loadModel() throws IOException {
        if (!hasModel) {
            var _ = SlowServer.download(Inputs.EMPTY, Size.of(5_000, 2_000));
            hasModel = true;
        }
    }

    private static BufferedImage photo() throws IOException {
        return ImageIO.read(Inputs.file(Inputs.PHOTO).toFile());
    }

    /// Returns the size of an image's thumbnail.
    static long shrink(BufferedImage image) throws IOException {
        BufferedImage small = new BufferedImage(400, 300, BufferedImage.TYPE_INT_RGB);
        small.createGraphics().drawImage(image, 0, 0, small.getWidth(), small.getHeight(), null);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(small, "jpg", out);
        return out.size();
    }
}
