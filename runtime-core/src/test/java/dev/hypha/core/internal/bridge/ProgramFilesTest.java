package dev.hypha.core.internal.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramFilesTest {
    @ParameterizedTest
    @CsvSource({
        "whisper model=large talk.wav, whisper",
        "env CUDA_VISIBLE_DEVICES=1 LANG=C whisper talk.wav, whisper",
        "/usr/bin/env whisper, whisper",
        "env --unset=LANG whisper, env",
        "env LANG=C, env"
    })
    void theProgramOfACommandIsItsFirstWordAfterVariables(String command, String program) {
        assertEquals(Optional.of(program), ProgramFiles.nameOf(new ProcessBuilder(command.split(" ", -1))));
    }
}
