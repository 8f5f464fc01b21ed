package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.HyphaRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The archive's `bin/hypha`, with a Java that only says what it was asked.
@DisabledOnOs(OS.WINDOWS)
@Timeout(180)
@Tag("process")
class LauncherTest {
    private static final String JAVA = """
            #!/bin/sh
            home="${0%/bin/java}"
            for option; do
                case "$option" in
                    -XX:AOTCacheOutput=*) echo "$*" >>"$home/trainings"; echo cache >"${option#*=}" ;;
                    dev.hypha.cli.internal.classpath.ClassJars) echo "$home/release"; exit ;;
                esac
            done
            echo "java $*"
            """;

    /// A machine that is no container and has memory to spare, unless variables say otherwise.
    private static final String MACHINE = """
            cd "$0"
            unset KUBERNETES_SERVICE_HOST JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS MAVEN_ARGS MAVEN_OPTS
            export JAVA_HOME="$PWD/jdk" XDG_CACHE_HOME="$PWD/caches" HOME="$PWD" PATH="$PWD/my hypha/bin:$PATH"
            cat() { case "${1:-}" in /sys/*) echo "${LIMIT:-max}" ;; *) command cat "$@" ;; esac; }
            sed() { case "$*" in */proc/meminfo) echo "${FREE:-9000000}" ;; *) command sed "$@" ;; esac; }
            grep() { case "$*" in */proc/self/cgroup) [[ -n "${SERVICE:-}" ]] ;; *) command grep "$@" ;; esac; }
            export -f cat sed grep
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("jdk/bin")).resolve("java"), JAVA);
        shell("chmod +x jdk/bin/java; echo 'JAVA_VERSION=\"25.0.1\"' >jdk/release; mkdir -p 'my hypha/lib';"
                + " cp -R \"$1/bin\" 'my hypha'; cp -R \"$1/lib/launcher\" 'my hypha/lib';"
                + " touch 'my hypha/lib/dev.hypha.cli-1.2-SNAPSHOT.jar'");
    }

    @Test
    void aContainerLeavesMemoryForChildrenIfFunctionsHaveTheirOwnProcess() throws Exception {
        String container = "export LIMIT=1073741824; ";
        shell(
                "mkdir 'my jars' classes; touch plain.jar 'classes/OcrCalls$InOwnProcess.class'; ls classes >'my jars/ocr.jar'");
        assertHas(shell(container + "hypha node --class-path plain.jar"), "-Xmx438m");
        for (String entry : List.of("my jars/ocr.jar", "my jars/*", "plain.jar:classes")) {
            assertHas(
                    shell(container + "hypha node --class-path '" + entry + "'"),
                    "-Dhypha.process-memory=512m",
                    "-Xmx130m",
                    "DirectMemorySize=87m");
        }
        String given = container + "JDK_JAVA_OPTIONS=-Dhypha.process-memory=";
        assertHas(shell(given + "0.25GB hypha node"), "-Xmx284m");
        assertHas(shell(given + "0 hypha node --class-path classes"), "-Xmx438m");
        assertHas(shell(given + "1g hypha node || true"), "lower it to 576MB");
        assertHas(shell(given + "600 hypha node || true"), "was '600'");
    }

    @Test
    void helpVersionAndCompletionNeedNoJava() throws Exception {
        assertLinesMatch(
                List.of(
                        "hypha 1.2-SNAPSHOT",
                        "release " + HyphaRelease.current().number() + "( \\(\\w{7,}\\))?"),
                shell("hypha --version").lines().toList());
        for (String command :
                shell("hypha __complete '' | grep -v '^-'").lines().toList()) {
            String help = shell("hypha " + command + " --help");
            assertTrue(help.startsWith("Usage: ") && !help.contains("./hypha "), help);
        }
        assertTrue(shell("hypha --help")
                .matches("(?s).*\nStart:.* run .*\nCalls:.*\nLibraries:.* sql .*\nOperate:.* node .*\nExample.*"));
        assertTrue(shell("hypha node ls -h").startsWith("Usage: hypha node ls"));
        assertFalse(shell("hypha --help").contains("bench"));
        assertTrue(shell("hypha bench || true").contains("needs a checkout"));
        assertEquals(
                "label list ls\n",
                shell("eval \"$(hypha completion)\"; COMP_WORDS=(hypha node l); COMP_CWORD=2; _hypha;"
                        + " echo \"${COMPREPLY[*]}\""));
    }

    @Test
    void manyNodesThatStartTogetherMakeOneCacheOutsideTheInstallation() throws Exception {
        shell("for n in 1 2 3 4 5 6; do hypha node & done; wait");
        String started = await(() -> shell("hypha node"), said -> said.contains("-XX:AOTCache="));

        assertTrue(started.contains("-XX:AOTCache=" + folder.resolve("caches/hypha")), started);
        assertTrue(started.matches("(?s).* -cp \\S+/jdk/release:.*/functions/\\*:.*"), "functions follow: " + started);
        assertEquals(1, trainings().size());
        assertTrue(trainings().getFirst().contains("-XX:-AOTAdapterCaching"), "the cache fits any processor");
        assertTrue(trainings().getFirst().contains("-XX:-AOTRecordTraining"), "functions get their own profiles");
        assertFalse(Files.exists(folder.resolve("my hypha/cache")));
    }

    @Test
    void containersServicesAndSmallMachinesStartNothingInTheBackground() throws Exception {
        for (String place : List.of("LIMIT=536870912", "KUBERNETES_SERVICE_HOST=x", "SERVICE=1", "FREE=900000")) {
            assertTrue(shell(place + " hypha node").contains("dev.hypha.cli.Main node"));
            assertFalse(Files.exists(folder.resolve("caches")), place);
        }
        assertTrue(shell("XDG_CACHE_HOME=/dev/null hypha node").startsWith("java "), "nothing can be written");
    }

    @Test
    void aCacheOfTheInstallationIsUsedWhileItFits() throws Exception {
        String container = "export LIMIT=536870912; ";
        Path foreign = Files.createFile(
                Files.createDirectory(folder.resolve("my hypha/cache")).resolve("shop.aot"));
        shell(container + "hypha cache; hypha cache");
        assertTrue(Files.exists(foreign));
        assertEquals(1, trainings().size());
        String started = shell(container + "hypha node");
        assertTrue(started.contains("/my hypha/cache/classes.") && started.contains("-Xmx161m"), started);
        assertTrue(shell(container + "hypha node --class-path shop.jar").contains("AOTCache"));

        for (String other : List.of(
                "JDK_JAVA_OPTIONS=-Xshare:off hypha node",
                "JDK_JAVA_OPTIONS=@options hypha node",
                "touch -t 202001010000 my*/lib/*.jar; hypha node",
                "hypha cache; echo 'JAVA_RUNTIME_VERSION=\"25.0.2\"' >>jdk/release; hypha node")) {
            assertFalse(shell(container + other).contains("AOTCache"), other);
        }
    }

    @Test
    void theUsersCollectorIsTheOnlyOne() throws Exception {
        assertTrue(shell("SERVICE=1 JDK_JAVA_OPTIONS=-Xmx1g hypha node ls").contains("UseSerialGC"));
        assertFalse(
                shell("SERVICE=1 JDK_JAVA_OPTIONS=-XX:+UseZGC hypha node ls").contains("UseSerialGC"));
    }

    @Test
    void classPathsMayStandAnywhereAndFollowHyphasJars() throws Exception {
        String said = shell("hypha job submit --class-path a.jar job.yaml --class-path='b/*'");

        assertTrue(said.contains(" -cp " + folder.toRealPath().resolve("my hypha/lib/*") + ":a.jar:b/*:"), said);
        assertTrue(said.endsWith("dev.hypha.cli.Main job submit job.yaml\n"), said);
    }

    @Test
    void installCopiesTheBundleToTheRepositoryOfTheSettings() throws Exception {
        assertTrue(shell("hypha install || true").contains("hypha-1.2-SNAPSHOT-maven.tar.gz"));
        shell("""
                bom=hypha-1.2-SNAPSHOT-maven/dev/hypha/bom/1.2-SNAPSHOT
                mkdir -p $bom .m2
                touch $bom/bom-1.2-20260101.120000-1{.pom,.pom.sha1,-sources.jar}
                tar -czf hypha-1.2-SNAPSHOT-maven.tar.gz hypha-1.2-SNAPSHOT-maven
                rm -r hypha-1.2-SNAPSHOT-maven
                echo '<settings><localRepository>${user.home}/mine</localRepository>
                  <!-- <localRepository>/an/example</localRepository> --></settings>' >.m2/settings.xml
                hypha install""");

        try (Stream<Path> files = Files.list(folder.resolve("mine/dev/hypha/bom/1.2-SNAPSHOT"))) {
            assertEquals(
                    List.of("bom-1.2-SNAPSHOT-sources.jar", "bom-1.2-SNAPSHOT.pom"),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
        assertTrue(shell("hypha install txet || true").contains("no module 'txet'"));
    }

    private List<String> trainings() throws IOException {
        return Files.readAllLines(folder.resolve("jdk/trainings"));
    }

    /// The last command keeps the shell as the parent of `hypha`.
    private String shell(String script) throws InterruptedException {
        return Programs.run("bash", "-ec", MACHINE + script + "\ntrue", folder, Programs.HOME);
    }
}
