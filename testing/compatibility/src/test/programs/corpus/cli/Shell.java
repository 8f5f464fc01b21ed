package corpus;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.compatibility.CorpusRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Commands that need no cluster. Only what scripts read counts: exit codes and JSON.
public final class Shell {
    public static Object policies(Path folder, Path file) throws ReflectiveOperationException {
        List<String> decisions = new ArrayList<>();
        for (String function : List.of("shop.Orders.take", "shop.Pay.run")) {
            decisions.add(exit(
                    "policy",
                    "test",
                    "--policy",
                    file.toString(),
                    "--as",
                    "spiffe://shop/client/web",
                    "--function",
                    function));
        }
        return decisions;
    }

    public static Object jobs(Path folder, Path file) throws IOException, ReflectiveOperationException {
        String answer = CorpusRunner.hypha("job", "submit", file.toString(), "--dry-run", "-o", "json");
        return answer.startsWith("{") ? new ObjectMapper().readTree(answer).get("job") : answer;
    }

    public static Object dollarInPath(Path folder) throws IOException, ReflectiveOperationException {
        Path job = Files.writeString(
                folder.resolve("job.yaml"), """
                name: ranks
                source: {type: rmat, scale: 4}
                algorithm: {name: wcc}
                sink: {type: files, path: '%s/run-2'}
                """.formatted(Files.createDirectory(folder.resolve("$out"))));
        return exit("job", "submit", job.toString(), "--dry-run");
    }

    public static Object wrongUsage(Path folder) throws ReflectiveOperationException {
        return List.of(
                exit("job", "submit"),
                exit("node", "ls", "--no-such-flag"),
                exit("policy", "check", folder.resolve("missing.yaml").toString()));
    }

    private static String exit(String... words) throws ReflectiveOperationException {
        String answer = CorpusRunner.hypha(words);
        return answer.startsWith("exit ") ? answer.split(" HYP-")[0] : "exit 0";
    }
}
