package dev.hypha.cli.internal.run.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.internal.Installed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `ssh -G` only prints a configuration, and connects to nothing.
@Tag("process")
class SshConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ProxyJump plain                | ""
            ProxyJump lasting              | ""
            ProxyCommand nc %h %p          | ""
            ProxyJump ann@gate:22          | ssh -W '[%h]:%p' '-F' 'FILE' '-oControlMaster=no' 'ssh://ann@gate:22'
            ProxyCommand ssh -F FILE -W %h:%p gate | ssh -oControlMaster=no -F FILE -W %h:%p gate
            ProxyJump gate,plain           | ssh -W '[%h]:%p' '-F' 'FILE' '-oProxyCommand=ssh -W ~[%%h]:%%p~ ~-F~ ~FILE~ \
            ~-oControlMaster=no~ ~ssh://gate~' 'ssh://plain'
            """)
    void onlyAProxyThatWouldEndAsAMasterIsReplaced(String proxy, String expected, @TempDir Path folder)
            throws Exception {
        assumeTrue(Installed.program("ssh").isPresent(), "this test needs sshd's client, ssh");
        String file = folder.resolve("config").toString();
        Files.writeString(Path.of(file), """
                Host lab
                    %s
                Host gate lasting
                    ControlMaster auto
                    ControlPath %s/%%n
                Host lasting
                    ControlPersist 60
                """.formatted(proxy.replace("FILE", file), folder));

        List<String> options = SshConfig.of(List.of("-F", file, "lab")).optionsForProxy();

        assertEquals(
                expected.replace("FILE", file).replace("~", "'\\''"),
                String.join("", options).replaceFirst("-oProxyCommand=", ""));
    }
}
