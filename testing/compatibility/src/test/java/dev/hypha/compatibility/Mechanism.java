package dev.hypha.compatibility;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Something that the product does in one class only, and the signs of a second copy in the source of a method.
enum Mechanism {
    ATOMIC_RENAME("AtomicFiles", "\\bATOMIC_MOVE\\b"),
    /// A channel that is not for writing is only forced if it is that of a folder.
    FOLDER_FLUSH("AtomicFiles", "FileChannel\\.open\\((?![^{;]*(WRITE|APPEND))[^{;]*\\{\\s*\\w+\\.force\\("),
    TREE_DELETION("NodeFolder", "Files\\.walk(FileTree)?\\(", "(\\.|::)delete(IfExists)?\\b"),
    /// The body of a thread that pauses in an endless loop, and ends at its interrupt.
    BACKGROUND_LOOP(
            "BackgroundLoop",
            "try \\{[^{}]*(while \\((true|!\\w+)\\)|for \\([^;]*; ;)",
            "Thread\\.sleep\\(",
            "catch \\(InterruptedException",
            "\\A(?!.*(throws InterruptedException|Error e\\)))"),
    POSTGRES_DRIVER(
            "PostgresSettings",
            "\"(socketTimeout|targetServerType|sslmode)\"|new Driver\\(\\)|DriverManager.*jdbc:postgresql"),
    CONNECTION_POOL("PostgresPool", "new Hikari(Config|DataSource)\\("),
    LOOPBACK_HOST("Loopback", "localhost\\||ofLiteral\\(\\w+\\)\\s*\\.isLoopbackAddress"),
    SECRET_FILE("SecretFiles", "Files\\.read(String|AllBytes|AllLines)?\\(", "(?i)(password|token)[-_]?file|\"Bearer "),
    HTTP_CLIENT("HttpClients", "HttpClient\\.new"),
    SIGNATURE("Ed25519", "(getInstance\\(|= )\"Ed25519\"");

    private final String owner;

    @SuppressWarnings("ImmutableEnumChecker") // the list cannot be changed
    private final List<Pattern> signs;

    Mechanism(String owner, String... signs) {
        this.owner = owner;
        this.signs = Stream.of(signs)
                .map(sign -> Pattern.compile(sign, Pattern.DOTALL))
                .toList();
    }

    /// Describes the copies in the formatted source of a class.
    static List<String> copiesIn(String name, String source) {
        List<String> members = List.of(source.replaceAll("(?m)^ *//.*\n", "")
                .split("\n\n(?= {4}( {4})?(@|private |public |static |void ))|\n {4}}\n"));
        return Stream.of(values())
                .filter(each -> !each.owner.equals(name))
                .filter(each -> each != BACKGROUND_LOOP || !mayLoop(name, source))
                .filter(each -> members.stream().anyMatch(each::isIn))
                .map(each -> name + " has its own " + each + "; use " + each.owner)
                .toList();
    }

    /// `ProgressLine` is in the package of the API, on which `BackgroundLoop`'s depends.
    private static boolean mayLoop(String name, String source) {
        return source.contains("ErrorGuard.restarting") || name.equals("ProgressLine");
    }

    private boolean isIn(String member) {
        return signs.stream().allMatch(sign -> sign.matcher(member).find());
    }
}
