package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// What a compiler sees of the classes of another module: signatures, annotations, constants and the names of
/// parameters. The bodies of methods do not count, nor does what javac generates for them.
final class Signatures {
    private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");

    private Signatures() {}

    /// The hash of those in a folder of classes, which may be missing.
    static String of(Path folder) throws IOException {
        Hash hash = new Hash();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Signatures::isVisible).sorted().toList()) {
                    ClassReader type = new ClassReader(Files.readAllBytes(file));
                    ClassWriter declarations = new ClassWriter(0);
                    type.accept(new Declarations(declarations, type.getClassName()), ClassReader.SKIP_CODE);
                    hash.add(declarations.toByteArray());
                    type.accept(
                            new Declarations(new ParameterNames(hash), type.getClassName()), ClassReader.SKIP_FRAMES);
                }
            }
        }
        return hash.hex();
    }

    private static boolean isVisible(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(".class") && !LOCAL_CLASS.matcher(name).find();
    }

    private static final class Declarations extends ClassVisitor {
        private final String own;

        Declarations(ClassVisitor next, String own) {
            super(Opcodes.ASM9, next);
            this.own = own;
        }

        @Override
        public void visitNestMember(String member) {}

        /// A class file also lists the nested classes that its code uses.
        @Override
        public void visitInnerClass(String name, String outer, String simpleName, int access) {
            if (name.equals(own)) {
                super.visitInnerClass(name, outer, simpleName, access);
            }
        }

        @Override
        public @Nullable FieldVisitor visitField(int access, String name, String type, String signature, Object value) {
            return isGenerated(access, name) ? null : super.visitField(access, name, type, signature, value);
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String name, String type, String signature, String[] exceptions) {
            return isGenerated(access, name) ? null : super.visitMethod(access, name, type, signature, exceptions);
        }

        private static boolean isGenerated(int access, String name) {
            return (access & Opcodes.ACC_SYNTHETIC) != 0 || name.equals("<clinit>");
        }
    }

    /// Error Prone compares these with the arguments of a call. They are stored among the local variables.
    private static final class ParameterNames extends ClassVisitor {
        private final Hash hash;

        ParameterNames(Hash hash) {
            super(Opcodes.ASM9);
            this.hash = hash;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String type, String signature, String[] exceptions) {
            int slots = Type.getArgumentsAndReturnSizes(type) >> 2; // with one for `this`
            int parameters = (access & Opcodes.ACC_STATIC) == 0 ? slots : slots - 1;
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitLocalVariable(
                        String name, String raw, String generic, Label from, Label to, int slot) {
                    if (slot < parameters) {
                        hash.add(name);
                    }
                }
            };
        }
    }
}
