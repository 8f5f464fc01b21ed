package seeds;

import dev.hypha.compatibility.StoreInput;
import dev.hypha.compatibility.PolicyInput;
import dev.hypha.compatibility.QueueInput;
import dev.hypha.compatibility.RunInput;
import dev.hypha.compatibility.BatchInput;
import dev.hypha.compatibility.ContinuationInput;
import dev.hypha.compatibility.CorpusRunner;
import dev.hypha.compatibility.SeedKind;
import dev.hypha.compatibility.StreamInput;
import dev.hypha.compatibility.TableInput;
import dev.hypha.compatibility.WorkflowInput;
import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// Runs the inputs of seeds with the Hypha on its class path. Each line of its input is a request: the kind, the seed,
/// the folder or prefix of the files, further options, and the file for the result, with tabs between them.
final class Main {
    static void main(String[] arguments) throws Exception {
        ChildJvm.endWithParent();
        Folders.setUsualUmask();
        Path work = Path.of(arguments[0]);
        for (String line; (line = IO.readln()) != null; ) {
            System.out.println("running " + line);
            String[] words = line.split("\t");
            String result;
            try {
                result = switch (SeedKind.valueOf(words[0]).draw(Long.parseLong(words[1]))) {
                    case TableInput table -> Tables.run(table, words[2], words[3]);
                    case StreamInput stream -> Streams.run(stream, words[2], work);
                    case WorkflowInput workflow -> Workflows.run(workflow, words[3], work);
                    case ContinuationInput continuation -> Continuations.run(continuation, words[3], work);
                    case BatchInput batch -> Batches.run(batch, words[3], Folders.of(Path.of(words[2]), words[3], work));
                    case RunInput run -> Runs.run(run, work);
                    case QueueInput queue -> Queues.run(queue);
                    case PolicyInput policy -> Policies.run(policy, work);
                    case StoreInput store -> Stores.run(store, words[3], Folders.of(Path.of(words[2]), words[3], work));
                };
            } catch (RuntimeException e) {
                System.out.println(e);
                // Anything but a refusal is a bug, and must not pass because all versions have it.
                result = "refused: " + CorpusRunner.codeIn(e.toString()).orElseThrow(() -> e);
            }
            Path draft = Files.writeString(Path.of(words[4] + ".draft"), result);
            Files.move(draft, Path.of(words[4]), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
