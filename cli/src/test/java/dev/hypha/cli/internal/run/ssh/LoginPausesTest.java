package dev.hypha.cli.internal.run.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.report.LaunchException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoginPausesTest {
    private final List<String> said = new ArrayList<>();
    private int second;
    private final LoginPauses pauses =
            new LoginPauses(() -> Duration.ofSeconds(second).toNanos(), said::add);

    /// Tries to log in each second, and returns when the host was asked.
    private List<Integer> loginsUntil(int end, LaunchException answer) {
        List<Integer> logins = new ArrayList<>();
        for (; second < end; second++) {
            try {
                pauses.checkTurn();
                logins.add(second);
                pauses.failed(answer);
            } catch (LaunchException e) {
                assertEquals(answer, e);
            }
        }
        return logins;
    }

    @Test
    void eachRefusalGetsALineAndALongerPause() {
        pauses.loggedIn();

        assertEquals(List.of(0, 60, 240, 780, 2400, 4200), loginsUntil(5000, LaunchException.ofLogin("refused")));
        assertEquals(6, said.size());

        pauses.loggedIn();
        assertEquals(List.of(5000, 5060), loginsUntil(5100, LaunchException.ofLogin("refused")));
    }

    @Test
    void aHostThatDoesNotAnswerIsTriedAtOnce() {
        pauses.loggedIn();

        assertEquals(List.of(0, 1, 2), loginsUntil(3, LaunchException.ofSilentHost("no route")));
        assertEquals(List.of(), said);
    }
}
