import module java.base;
import dev.hypha.DataFile;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.storage.s3.LocalS3;
import dev.hypha.storage.s3.S3Storage;

/// Runs a store of buckets in a folder, and answers each line of its input: Bucket.java FOLDER
class Bucket {
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (LocalS3 server = LocalS3.start(Path.of(arguments[0]))) {
            S3Storage.configure(server.settings());
            IO.println("ready at " + server.settings().get("endpoint"));
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                IO.println(line + " -> " + answer(line.split(" "), server));
            }
        }
    }

    static Object answer(String[] words, LocalS3 server) throws IOException, InterruptedException {
        switch (words[0]) {
            case "count" -> {
                return ObjectStore.get().list(ObjectPath.parse(words[1])).size();
            }
            case "copy" -> {
                for (DataFile each : DataFile.list(words[1])) {
                    each.saveAs(words[2] + "/" + each.name());
                }
            }
            default -> server.restart();
        }
        return "done";
    }
}
