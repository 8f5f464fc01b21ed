import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jacoco.cli.internal.core.data.ExecutionDataWriter;
import org.jacoco.cli.internal.core.tools.ExecFileLoader;

/// Copies JaCoCo's data for `.ci/coverage`. A test may kill a JVM while it appends its part, and JaCoCo would read the
/// next part as the rest of that one.
final class WholeSessions {
    public static void main(String[] fromAndTo) throws IOException {
        String header = new String(ExecutionDataWriter.getFileHeader(), ISO_8859_1);
        ExecFileLoader all = new ExecFileLoader();
        for (String part : Files.readString(Path.of(fromAndTo[0]), ISO_8859_1).split(header)) {
            try {
                all.load(new ByteArrayInputStream((header + part).getBytes(ISO_8859_1)));
            } catch (EOFException e) {
                System.out.println("A JVM was killed while it wrote its lines, so some of them do not count.");
            }
        }
        all.save(new File(fromAndTo[1]), false);
    }
}
