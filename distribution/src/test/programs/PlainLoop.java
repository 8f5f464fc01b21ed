import module java.base;
import dev.hypha.DataFile;

/// What the sample Thumbnails must equal: PlainLoop IN OUT.
class PlainLoop {
    void main(String[] arguments) throws IOException {
        Path out = Files.createDirectories(Path.of(arguments[1]));
        for (File photo : new File(arguments[0]).listFiles((_, name) -> name.startsWith("photo"))) {
            Files.write(out.resolve(photo.getName() + ".jpg"), Thumbnails.shrink(DataFile.of(photo.toPath()), 256));
        }
    }
}
