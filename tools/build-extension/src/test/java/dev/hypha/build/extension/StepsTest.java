package dev.hypha.build.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.junit.jupiter.api.Test;

class StepsTest {
    private static MojoExecution step(String artifact, Xpp3Dom configuration) {
        Plugin plugin = new Plugin();
        plugin.setArtifactId(artifact);
        MojoExecution step = new MojoExecution(plugin, "goal", "id");
        step.setConfiguration(configuration);
        return step;
    }

    private static List<String> arguments(Xpp3Dom configuration) {
        return Stream.of(configuration.getChild("compilerArgs").getChildren())
                .map(Xpp3Dom::getValue)
                .toList();
    }

    @Test
    void withoutItsLintOneModuleStillFailsForWarningsAndOthersKeepTheirs() throws Exception {
        Xpp3Dom shared = Xpp3DomBuilder.build(new StringReader("""
                <configuration><compilerArgs>
                  <arg>-Xdoclint:all</arg><arg>-Xplugin:ErrorProne -Xep:NullAway</arg><arg>-Werror</arg>
                </compilerArgs></configuration>
                """));
        MojoExecution compile = step("maven-compiler-plugin", shared);
        List<MojoExecution> plan = new ArrayList<>(List.of(compile, step("spotless-maven-plugin", shared)));

        Steps.removeLint(plan);

        assertEquals(List.of(compile), plan);
        assertEquals(List.of("-Werror"), arguments(compile.getConfiguration()));
        assertEquals(3, arguments(shared).size());
    }
}
