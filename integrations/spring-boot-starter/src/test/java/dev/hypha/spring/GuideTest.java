package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The code that users copy compiles.
class GuideTest {
    private static final String HEADER = """
            package guide;
            import static org.junit.jupiter.api.Assertions.*;
            import dev.hypha.*;
            import dev.hypha.annotations.*;
            import dev.hypha.durable.*;
            import dev.hypha.checkpoint.*;
            import dev.hypha.coordination.*;
            import dev.hypha.spring.*;
            import dev.hypha.spring.test.*;
            import dev.hypha.stream.*;
            import dev.hypha.stream.connect.*;
            import java.time.*;
            import java.util.Map;
            import java.util.Optional;
            import org.springframework.boot.ApplicationRunner;
            import org.springframework.context.annotation.*;
            import org.springframework.security.authentication.*;
            import org.springframework.security.core.*;
            import org.springframework.security.core.context.*;
            import org.springframework.security.core.userdetails.*;
            import dev.hypha.testkit.cluster.*;
            import java.nio.file.*;
            import java.sql.*;
            import org.junit.jupiter.api.*;
            import org.springframework.beans.factory.annotation.*;
            import org.springframework.boot.test.context.*;
            import org.springframework.context.*;
            import org.springframework.jdbc.core.*;
            import org.springframework.stereotype.*;
            import org.springframework.transaction.annotation.*;
            import org.springframework.transaction.event.*;
            import org.springframework.web.bind.annotation.*;
            """;

    @Test
    void theGuideAndTheShopCompile(@TempDir Path folder) throws IOException {
        StringBuilder pages = new StringBuilder();
        for (String page : List.of("spring-boot", "spring-operations", "tenants")) {
            pages.append(Files.readString(Checkout.file("docs/" + page + ".md")));
        }
        String blocks = Pattern.compile("(?s)```java(.*?)```")
                .matcher(pages)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        Path guide = Files.writeString(folder.resolve("Guide.java"), HEADER + blocks);
        List<String> arguments = new ArrayList<>(List.of("-proc:full", "-d", folder.toString(), guide.toString()));
        try (Stream<Path> files = Files.walk(Path.of("src/shop/src"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        assertTrue(Files.exists(folder.resolve("guide/ShopTest.class")));
    }
}
