package dev.hypha.spi.internal;

import java.util.Optional;

/// Checks the Jackson that an application's build has chosen, without loading it.
public final class JacksonVersion {
    /// The oldest 2.x with all that Hypha calls; `OldLibrariesTest` checks that.
    private static final int LEAST = 16;

    private static final int ADVISED = 22;

    private JacksonVersion() {}

    /// Says which jar is too old, for Hypha or for the other jars of Jackson, and what to add to the POM.
    public static Optional<String> problem(ClassLoader loader) {
        int databind = version(loader, "databind", "databind/ObjectMapper")
                .map(JarVersions::minor)
                .orElse(LEAST);
        int least = Math.max(LEAST, databind);
        return problem(loader, "databind", "databind/ObjectMapper", least)
                .or(() -> problem(loader, "core", "core/JsonParser", least))
                .or(() -> problem(loader, "annotations", "annotation/JsonProperty", least));
    }

    private static Optional<String> problem(ClassLoader loader, String jar, String type, int least) {
        return version(loader, jar, type)
                .filter(found -> JarVersions.minor(found) < least)
                .map(found -> """
                HYP-RUN-016 the class path has jackson-%s %s, but Hypha's libraries need at least 2.%s%s; add this to the POM, before other imports:
                  <dependencyManagement><dependencies><dependency>
                    <groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>2.%s.0</version>
                    <type>pom</type><scope>import</scope>
                  </dependency></dependencies></dependencyManagement>""".formatted(
                                jar,
                                found,
                                least,
                                least == LEAST ? "" : ", which is the version of jackson-databind",
                                Math.max(least, ADVISED)));
    }

    private static Optional<String> version(ClassLoader loader, String jar, String type) {
        return JarVersions.beside(
                loader,
                "com/fasterxml/jackson/" + type + ".class",
                JarVersions.resource("com.fasterxml.jackson.core", "jackson-" + jar));
    }
}
