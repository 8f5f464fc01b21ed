package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.local.LocalRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/// An application outside Hypha's packages, which tests pack in several ways.
@OwnProcess(memory = "200MB", javaOptions = "-XX:TieredStopAtLevel=1")
public final class Edition {
    public record Answer(String text, long pid, boolean opensNio) {}

    private final String greeting;

    Edition(Map<String, String> settings) {
        greeting = settings.get("greeting");
    }

    @DistributedFunction
    Answer answer() throws IOException {
        try (InputStream in = Thread.currentThread().getContextClassLoader().getResourceAsStream("shop/edition.txt")) {
            return new Answer(
                    greeting + " from " + new String(in.readAllBytes(), UTF_8),
                    ProcessHandle.current().pid(),
                    Object.class.getModule().isOpen("java.nio", Edition.class.getModule()));
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (LocalRuntime runtime =
                LocalRuntime.builder().setting("greeting", "hello").start()) {
            System.out.println(runtime.spawn(EditionCalls.answer()).join());
        }
    }
}
