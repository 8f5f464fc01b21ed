package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/// A library in JBang's notation, `GROUP:ARTIFACT[:VERSION[:CLASSIFIER]][@TYPE]`. What is left out is empty.
record Coordinates(String group, String artifact, String version, String classifier, String type) {
    private static final Pattern FORM =
            Pattern.compile("([\\w.-]+):([\\w.-]+)(?::([\\w.+,()\\[\\]-]*)(?::([\\w.-]+))?)?(?:@(jar|pom))?");

    static Coordinates parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw LaunchException.ofProgram("'" + text
                    + "' names no library; write GROUP:ARTIFACT:VERSION, which :CLASSIFIER or @pom may follow");
        }
        return new Coordinates(
                parts.group(1),
                parts.group(2),
                Objects.requireNonNullElse(parts.group(3), ""),
                Objects.requireNonNullElse(parts.group(4), ""),
                Objects.requireNonNullElse(parts.group(5), "jar"));
    }

    /// Equal for all versions of a library.
    String withoutVersion() {
        return String.join(":", group, artifact, type, classifier);
    }

    boolean isPom() {
        return type.equals("pom");
    }

    /// Whether the repository may have another answer tomorrow.
    boolean mayChange() {
        return version.matches(".*(SNAPSHOT|,.*)|LATEST|RELEASE");
    }

    /// Whether a jar has any version of it, by the jar's name or by the POM that Maven has put in.
    boolean isIn(Path jar) throws IOException {
        String name = "(" + Pattern.quote(group) + "[.-])?" + Pattern.quote(artifact) + "(-\\d.*)?"
                + Pattern.quote(classifier + ".jar");
        return String.valueOf(jar.getFileName()).matches(name) || (classifier.isEmpty() && hasPomIn(jar));
    }

    boolean hasPomIn(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.getEntry("META-INF/maven/" + group + "/" + artifact + "/pom.properties") != null;
        }
    }
}
