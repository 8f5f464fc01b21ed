package dev.hypha.cli.internal.run.detached;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cli.internal.run.report.LaunchException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogoutTest {
    private static final String IN_LOGIN = "0::/user.slice/user-1000.slice/session-7.scope\n";

    private static List<String> prefix(String groups, String user, String properties, String lingers)
            throws InterruptedException {
        return new Logout(
                        groups,
                        user,
                        command -> Optional.of(
                                        command.getFirst().equals("busctl")
                                                ? properties.replace(';', '\n')
                                                : "Linger=" + lingers)
                                .filter(_ -> !properties.isEmpty()))
                .commandPrefix();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann  | b false;as 0;as 0
            root | b true;as 0;as 0
            ann  | b true;as 0;as 2 "root" "ann"
            ann  | b true;as 1 "anna";as 0
            ann  | ''
            """)
    void aUserWhomSystemdLeavesAloneNeedsNothing(String user, String properties) throws InterruptedException {
        assertEquals(List.of(), prefix(IN_LOGIN, user, properties, "no"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b true;as 0;as 0", "b true;as 0;as 1 \"root\"", "b false;as 1 \"ann\";as 0"})
    void anyOtherGetsAScopeOfItsOwnOrTheRemedy(String properties) throws InterruptedException {
        assertEquals("systemd-run", prefix(IN_LOGIN, "ann", properties, "yes").getFirst());
        assertEquals(List.of(), prefix("0::/system.slice/cron.service\n", "ann", properties, "no"));
        assertHas(
                assertThrows(LaunchException.class, () -> prefix(IN_LOGIN, "ann", properties, "no"))
                        .getMessage(),
                "loginctl enable-linger");
    }
}
