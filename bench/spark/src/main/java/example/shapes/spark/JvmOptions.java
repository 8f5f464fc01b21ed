package example.shapes.spark;

import org.apache.spark.launcher.JavaModuleOptions;

/// Prints the options that Spark's own scripts give to its JVMs.
final class JvmOptions {
    private JvmOptions() {}

    static void main() {
        System.out.println(JavaModuleOptions.defaultModuleOptions());
    }
}
