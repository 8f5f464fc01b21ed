package dev.hypha.testkit.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// What `docs/testing.md` shows is what is compiled and run here, and what users get.
class ManualTest {
    private static final Pattern DEPENDENCY = Pattern.compile("<dependency>.*?</dependency>", Pattern.DOTALL);

    @Test
    void theExampleOfTheManualIsATest() throws IOException {
        String test = Files.readString(Path.of("src/test/java/dev/hypha/testkit/shop/ShopTest.java"));
        String manual = Files.readString(Checkout.file("docs/testing.md"));
        String shown = test.substring(test.indexOf("import ")).strip();
        assertTrue(manual.contains("```java\n" + shown + "\n```"), () -> "docs/testing.md should show:\n" + shown);
    }

    @Test
    void theManualNamesTheJunitThatIsTried() throws IOException {
        String pom = Files.readString(Checkout.file("pom.xml"));
        String version = pom.replaceFirst("(?s).*<junit.version>(.*?)</junit.version>.*", "$1");
        String manual = Files.readString(Checkout.file("docs/testing.md"));
        assertTrue(manual.contains("<version>" + version + "</version>"), version);
    }

    @Test
    void usersGetNoLoggingFromHere() throws IOException {
        List<String> logging = DEPENDENCY
                .matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .map(MatchResult::group)
                .filter(each -> each.contains("slf4j") || each.contains("logback"))
                .filter(each -> !each.contains("<optional>true</optional>") && !each.contains("<scope>test</scope>"))
                .toList();
        assertEquals(List.of(), logging);
    }
}
