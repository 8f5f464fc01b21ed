package dev.hypha.cli.internal.run;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cli.internal.run.ssh.SshTarget;
import dev.hypha.cli.internal.support.RootCommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Command lines that start nothing.
class RunCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --workers 2                          | PROGRAM
            --workers 0 A.java                   | --workers must be 1 to 64, was 0
            --wrokers 2 A.java                   | Unknown option
            --setting reconnect-grace=x A.java   | reconnect-grace: 'x' is not a duration
            --port 7101 A.java                   | need --ssh
            --url https://hub.test/ A.java       | need --console
            --console --url hub.test A.java      | an address looks like https://
            --console --console-port -1 A.java   | must be 0 to 65535, was -1
            --ssh a --workers 2 A.java           | name a host twice
            --ssh-config c A.java                | needs --ssh
            --ssh @missing A.java                | the list of hosts missing cannot be read
            --ssh a --slurm 2 A.java             | give the options of --ssh or of --slurm
            --kubernetes 0 A.java                | --kubernetes must be 1 to 500, was 0
            --kubernetes 2 --workers 2 A.java    | its own number counts
            --image i A.java                     | need --kubernetes with the number
            --kubernetes 1 --pod-template p A.java | --pod-template p cannot be read
            --slurm-option=--time=5 A.java       | need --slurm with the number
            --slurm 1 --slurm-option gpu A.java  | was 'gpu'
            --slurm 1 --slurm-option=--output=w A.java | would take away the streams
            --slurm 1 --deploy-key k A.java      | has its own workers
            --cpus 0 A.java                      | --cpus must be at least 1, was 0
            --memory 8 A.java                    | --memory must be a positive size with a unit
            --memory 8MB A.java                  | --memory must be at least 384 MB, was 8MB
            --resource gpu=half A.java           | gpu must be a whole number of at least 0, was 'half'
            --label big:disk=ssd A.java          | but the workers are worker-1, worker-2
            --env A=secret A.java                | write A=VALUE hypha run --env A
            --env a;b A.java                     | was 'a;b'
            -Duser.timezone=UTC A.java           | write JDK_JAVA_OPTIONS=-Duser.timezone
            --ssh=-v A.java                      | '-v' is no host
            --ssh a;b A.java                     | 'a;b' is no host
            --ssh a --deploy-key k A.java        | has its own workers
            --config hypha.yaml A.java           | add --deploy-key
            --deploy-key k A.java                | needs a cluster
            """)
    void wrongUsageIsExplained(String line, String message, @TempDir Path home) {
        List<String> words = List.of(("run " + line).split(" "));
        Surroundings surroundings = new Surroundings(
                InstantSource.system(),
                new SecureRandom(),
                _ -> Optional.empty(),
                home,
                Map.of("HOME", home.toString()));
        StringWriter errors = new StringWriter();

        int exitCode = RootCommand.of(List.of(new RunGroup()), surroundings, words)
                .setErr(new PrintWriter(errors))
                .execute(words.toArray(String[]::new));

        assertHas(errors, message);
        assertEquals(2, exitCode);
    }

    @Test
    void hostsHaveUsersPortsAndDistinctNames() {
        assertEquals(
                List.of(
                        new SshTarget("big", List.of("big")),
                        new SshTarget("big-2", List.of("-p", "2222", "ann@big")),
                        new SshTarget("__1", List.of("::1"))),
                SshTarget.parse("big, ann@big:2222,[::1]", Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "windows-1252"})
    void aListOfHostsIsReadAsEditorsSaveIt(String encoding, @TempDir Path folder) throws IOException {
        Path list = Files.writeString(
                folder.resolve("hosts"),
                "# Büro\r\nbig\r\n\r\n  ann@big:2222  # twice\r\nc, d,\r\n",
                Charset.forName(encoding));

        assertEquals(
                SshTarget.parse("first,big,ann@big:2222,c,d", Optional.empty()),
                SshTarget.parse("first,@" + list, Optional.empty()));
    }

    @Test
    void aLineOfAListWithMoreThanHostsIsNamed(@TempDir Path folder) throws IOException {
        Path list = Files.writeString(folder.resolve("hosts"), "big-1\nbig-2 slots=4\n");

        assertHas(
                assertThrows(IllegalArgumentException.class, () -> SshTarget.parse("@" + list, Optional.empty()))
                        .getMessage(),
                "hosts, line 2: 'big-2 slots=4' is no host");
    }

    @Test
    void sourcesEndAtTheFirstOtherWord() {
        assertEquals(
                new ProgramWords(List.of(Path.of("A.java"), Path.of("B.java")), List.of("C.java")),
                ProgramWords.split(List.of("A.java", "B.java", "--", "C.java")));
        assertEquals(
                new ProgramWords(List.of(Path.of("a.jar")), List.of("B.java")),
                ProgramWords.split(List.of("a.jar", "B.java")));
    }
}
