//DEPS org.apache.tika:tika-core:3.3.3 org.apache.tika:tika-parsers-standard-package:3.3.3 org.apache.logging.log4j:log4j-to-slf4j:2.24.3
import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import org.apache.tika.Tika;

/// Extracts the text of each PDF, Office or other document of a folder: hypha run [--ssh HOSTS] Texts.java IN OUT
class Texts {
    static final Tika TIKA = new Tika();

    @DistributedFunction(idempotent = true)
    static String extract(byte[] document) throws Exception {
        return TIKA.parseToString(new ByteArrayInputStream(document), new org.apache.tika.metadata.Metadata(), -1); // -1: of any length
    }

    public static void main(String[] arguments) throws Exception {
        File[] files = arguments.length == 2 ? new File(arguments[0]).listFiles(File::isFile) : null;
        if (files == null) throw new IllegalArgumentException("name a folder of documents, and one for the texts");
        Path out = Files.createDirectories(Path.of(arguments[1]));
        try (DistributedRuntime runtime = DistributedRuntime.open(); JoinScope<String> scope = runtime.scope()) {
            for (var each : scope.eachInput(List.of(files), file -> TextsCalls.extract(read(file)).named(file.getName())))
                if (each.outcome() instanceof Outcome.Success(var text)) Files.writeString(out.resolve(each.input().getName() + ".txt"), text);
            if (scope.counts().failed() > 0) throw new IOException("some documents have no text; the summary names them");
        }
    }

    static byte[] read(File file) {
        try { return Files.readAllBytes(file.toPath()); } catch (IOException e) { throw new UncheckedIOException(e); }
    }
}
