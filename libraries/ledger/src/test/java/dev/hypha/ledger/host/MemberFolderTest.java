package dev.hypha.ledger.host;

import static dev.hypha.ledger.Steps.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.ledger.Founding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberFolderTest {
    @TempDir
    Path root;

    private MemberFolder create(String name) {
        return MemberFolder.create(root.resolve(name), name, "127.0.0.1:" + (int) name.charAt(0), 1);
    }

    private Founding found() {
        return Founding.of(
                "partners",
                Stream.of("a", "b", "c", "d").map(name -> create(name).member()).toList(),
                List.of());
    }

    @Test
    void folderKeepsItsKeyAndItsLedger() throws IOException {
        Founding founding = found();
        MemberFolder a = MemberFolder.open(root.resolve("a"));
        assertRefused("never replaced", () -> create("a"));
        assertRefused("belongs to no ledger yet", a::founding);
        assertEquals(founding.roster(), a.join(founding, Optional.empty()));
        assertRefused(
                "belongs to the ledger",
                () -> a.join(Founding.of("partners", founding.members(), List.of()), Optional.empty()));
        assertRefused("have a member propose", () -> create("e").join(founding, Optional.empty()));
        assertRefused("not the folder of a member", () -> MemberFolder.open(root));
        a.key();
        Files.copy(
                root.resolve("b/key.pem"),
                root.resolve("a/key.pem"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        assertRefused("is not the private key", a::key);
    }

    @Test
    @Tag("process")
    void memberWithoutAnEngineSaysSoAndIsNotRestarted() throws InterruptedException {
        Founding founding = found();
        MemberFolder a = MemberFolder.open(root.resolve("a"));
        a.join(founding, Optional.empty());
        List<String> lines = new CopyOnWriteArrayList<>();
        try (MemberProcess process =
                MemberProcess.start(a, root.toString(), List.of("-XX:TieredStopAtLevel=1"), List.of(), lines::add)) {
            assertFalse(process.awaitEnd());
        }
        assertEquals(List.of(MemberProcess.noEngine().getMessage()), lines);
    }
}
