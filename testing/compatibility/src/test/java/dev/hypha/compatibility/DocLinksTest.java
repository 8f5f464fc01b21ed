package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.ReferenceTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.PackageTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTreePath;
import com.sun.source.util.DocTreePathScanner;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.SourceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The links of doc comments lead somewhere, in all modules at once.
///
/// javac finds its reader of Markdown through the context class loader, which in Maven's JVM lacks it. A separate javac
/// for each module would take minutes.
@Tag("large")
class DocLinksTest {
    /// Only declarations are read. Checking the bodies of methods, as doclint needs, would take many times as long.
    private static List<String> brokenLinks(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        // Optional libraries of other modules are missing here, so errors are ignored.
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, _ -> {}, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            Declarations declarations = new Declarations(DocTrees.instance(task));
            Iterable<? extends CompilationUnitTree> units = task.parse();
            var _ = task.getElements().getTypeElement("java.lang.Object"); // lets javac enter the declarations
            units.forEach(unit -> declarations.scan(unit, null));
            return declarations.broken;
        }
    }

    /// Visits what users see.
    private static final class Declarations extends TreePathScanner<Void, Void> {
        final List<String> broken = new ArrayList<>();
        private final DocTrees trees;

        Declarations(DocTrees trees) {
            this.trees = trees;
        }

        @Override
        public Void visitPackage(PackageTree tree, Void unused) {
            checkLinks();
            return null;
        }

        @Override
        public Void visitClass(ClassTree tree, Void unused) {
            return checkIfVisible() ? scan(tree.getMembers(), null) : null;
        }

        @Override
        public Void visitMethod(MethodTree tree, Void unused) {
            checkIfVisible();
            return null;
        }

        @Override
        public Void visitVariable(VariableTree tree, Void unused) {
            checkIfVisible();
            return null;
        }

        @Override
        public Void visitBlock(BlockTree tree, Void unused) {
            return null;
        }

        private boolean checkIfVisible() {
            Element element = trees.getElement(getCurrentPath());
            boolean visible = element != null
                    && !Collections.disjoint(element.getModifiers(), Set.of(Modifier.PUBLIC, Modifier.PROTECTED));
            if (visible) {
                checkLinks();
            }
            return visible;
        }

        private void checkLinks() {
            TreePath declaration = getCurrentPath();
            DocCommentTree comment = trees.getDocCommentTree(declaration);
            if (comment != null) {
                new DocTreePathScanner<Void, Void>() {
                    @Override
                    public Void visitReference(ReferenceTree link, Void unused) {
                        if (trees.getElement(getCurrentPath()) == null) {
                            broken.add(declaration
                                            .getCompilationUnit()
                                            .getSourceFile()
                                            .getName() + ": " + link);
                        }
                        return null;
                    }
                }.scan(new DocTreePath(declaration, comment), null);
            }
        }
    }

    @Test
    void onlyALinkThatIsBrokenOnPurposeIsFound(@TempDir Path folder) throws IOException {
        Path broken = Files.writeString(
                folder.resolve("Broken.java"), "package zz;\n/// See [String#nothing].\npublic class Broken {}\n");
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> files = SourceFiles.below(Checkout.root())) {
            files.filter(file -> file.toString().replace('\\', '/').matches(".*/src/main/java/dev/hypha/.*\\.java"))
                    .forEach(sources::add);
        }
        sources.add(broken);
        List<String> links = brokenLinks(sources);
        assertEquals(1, links.size(), () -> String.join("\n", links));
        assertTrue(links.getFirst().contains("String#nothing"), links.getFirst());
    }
}
