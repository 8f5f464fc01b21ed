package dev.hypha.bench.shapes;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/// Spark's standalone cluster on loopback: a master, and workers of one core each. They run from the first program
/// until the cluster is closed, and each program gets new executors.
final class SparkCluster implements AutoCloseable {
    /// The classes of `bench/spark`, and then Spark's jars. `./hypha bench` sets it with `--peers`.
    private static final String CLASS_PATH = System.getProperty("hypha.bench.spark", "");

    private static final String LOOPBACK = "127.0.0.1";
    private static final String IPV4 = "-Djava.net.preferIPv4Stack=true";
    private static final String DAEMON_HEAP = "-Xmx256m";
    private static final String EXECUTOR_MEMORY = ShapeSpeed.HEAP_MB + "m";

    /// The master and the workers say at the level `info` that they are ready.
    private static final String LOGGING = """
            rootLogger.level = warn
            rootLogger.appenderRef.console.ref = console
            appender.console.type = Console
            appender.console.name = console
            logger.deploy.name = org.apache.spark.deploy
            logger.deploy.level = info
            """;

    private final Path home;
    private final Path sharedJar;
    private final Path jobsJar;
    private final List<String> jvmOptions = new ArrayList<>(List.of(IPV4));

    /// The master, and then the workers.
    private final List<Child> daemons = new ArrayList<>();

    private String master = "";

    /// Starts nothing yet.
    SparkCluster(Path home, Path sharedJar) {
        this.home = home;
        this.sharedJar = sharedJar;
        jobsJar = home.resolve("jobs.jar");
    }

    static boolean isAvailable() {
        return !CLASS_PATH.isEmpty();
    }

    /// Runs the jobs in a new driver, and returns its output once the executors have ended.
    String run(Inputs inputs) throws IOException, InterruptedException {
        if (daemons.isEmpty()) {
            install();
            start();
        }
        ProcessBuilder driver = java(
                "-Xmx" + ShapeSpeed.HEAP_MB + "m",
                "-Dspark.app.name=shapes",
                "-Dspark.master=" + master,
                "-Dspark.jars=" + sharedJar + "," + jobsJar,
                "-Dspark.ui.enabled=false",
                "-Dspark.driver.host=" + LOOPBACK,
                "-Dspark.driver.bindAddress=" + LOOPBACK,
                "-Dspark.executor.memory=" + EXECUTOR_MEMORY,
                "-Dspark.executor.extraJavaOptions=" + IPV4,
                "-Dshapes.executors=" + ShapeSpeed.WORKERS,
                "example.shapes.spark.SparkJobs");
        driver.command().addAll(inputs.arguments());
        String output = Child.run(driver, home.resolve("driver.log"));
        for (Child daemon : daemons) {
            daemon.awaitEndOfItsChildren();
        }
        return output;
    }

    /// A worker starts its executors from a folder that looks like a release of Spark.
    private void install() throws IOException, InterruptedException {
        List<String> entries = List.of(CLASS_PATH.split(File.pathSeparator, -1));
        Path jars = Files.createDirectories(home.resolve("jars"));
        for (String jar : entries.subList(1, entries.size())) {
            Files.createSymbolicLink(jars.resolve(Path.of(jar).getFileName()), Path.of(jar));
        }
        Files.createFile(home.resolve("RELEASE"));
        Files.writeString(Files.createDirectory(home.resolve("conf")).resolve("log4j2.properties"), LOGGING);
        int status = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jobsJar.toString(), "-C", entries.getFirst(), ".");
        Figures.check("the status of jar", 0, status);
        String printed = Child.run(java("example.shapes.spark.JvmOptions"), home.resolve("options.log"));
        jvmOptions.addAll(List.of(printed.lines().toList().getLast().split(" ", -1)));
    }

    private void start() throws IOException, InterruptedException {
        String port = Ports.free(1).getFirst().toString();
        master = "spark://" + LOOPBACK + ":" + port;
        startDaemon("master", "org.apache.spark.deploy.master.Master", "--port", port);
        daemons.getFirst().awaitOutput("New state: ALIVE");
        for (int i = 1; i <= ShapeSpeed.WORKERS; i++) {
            String name = "worker-" + i;
            String type = "org.apache.spark.deploy.worker.Worker";
            startDaemon(name, type, "--cores", "1", "--memory", EXECUTOR_MEMORY, "--work-dir", name, master);
        }
        for (Child worker : daemons.subList(1, daemons.size())) {
            worker.awaitOutput("Successfully registered with master");
        }
    }

    /// Its web page cannot be turned off, but listens at `SPARK_LOCAL_IP`.
    private void startDaemon(String name, String mainClass, String... arguments) throws IOException {
        ProcessBuilder command = java(
                DAEMON_HEAP, "-Dspark.master.rest.enabled=false", mainClass, "--host", LOOPBACK, "--webui-port", "0");
        command.command().addAll(List.of(arguments));
        daemons.add(Child.start(command, home.resolve(name + ".log")));
    }

    private ProcessBuilder java(String... arguments) {
        String classPath = String.join(File.pathSeparator, "conf", "jars/*", jobsJar.toString(), sharedJar.toString());
        ProcessBuilder command = new ProcessBuilder(Child.JAVA, "-cp", classPath);
        command.command().addAll(jvmOptions);
        command.command().addAll(List.of(arguments));
        Map<String, String> variables = command.environment();
        variables.keySet().removeIf(name -> name.startsWith("SPARK_") || name.startsWith("HADOOP_"));
        variables.put("SPARK_HOME", home.toString());
        variables.put("SPARK_SCALA_VERSION", "2.13");
        variables.put("SPARK_LOCAL_IP", LOOPBACK);
        variables.put("SPARK_LOCAL_HOSTNAME", LOOPBACK);
        variables.put("SPARK_LOCAL_DIRS", home.resolve("local").toString());
        return command;
    }

    @Override
    public void close() {
        daemons.reversed().forEach(Child::close);
    }
}
