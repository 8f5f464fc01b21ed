//DEPS org.apache.tika:tika-core:3.3.3 org.apache.tika:tika-parsers-standard-package:3.3.3
//DEPS org.apache.logging.log4j:log4j-to-slf4j:2.24.3
import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.Pipeline;
import org.apache.tika.Tika;
import org.apache.tika.metadata.Metadata;

/// Extracts the text of each PDF, Office or other document of a folder: hypha run [--ssh HOSTS] Texts.java IN OUT
class Texts {
    static final Tika TIKA = new Tika();
    static final int ANY_LENGTH = -1;

    @DistributedFunction(idempotent = true)
    static String extract(DataFile document) throws Exception {
        return TIKA.parseToString(Files.newInputStream(document.path()), new Metadata(), ANY_LENGTH);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        File[] files = arguments.length == 2 ? new File(arguments[0]).listFiles(File::isFile) : null;
        if (files == null) {
            throw new IllegalArgumentException("name a folder of documents, and one for the texts");
        }
        Path out = Files.createDirectories(Path.of(arguments[1]));
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime).remember(out.resolve(".remembered"))) {
            pipeline.forEach(
                    Stream.of(files).sorted().toList(),
                    file -> TextsCalls.extract(DataFile.of(file.toPath())).named(file.getName()),
                    (file, text) -> Files.writeString(out.resolve(file.getName() + ".txt"), text));
        }
    }
}
