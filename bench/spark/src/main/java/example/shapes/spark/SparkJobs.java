package example.shapes.spark;

import example.shapes.Jobs;
import example.shapes.Meter;
import example.shapes.Work;
import java.util.List;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.sql.SparkSession;

/// The jobs on Spark, and their driver.
final class SparkJobs implements Jobs {
    private static final int EXECUTORS = Integer.getInteger("shapes.executors", 1);

    private final JavaSparkContext spark;

    private SparkJobs(JavaSparkContext spark) {
        this.spark = spark;
    }

    static void main(String[] arguments) throws Exception {
        System.setProperty("spark.sql.shuffle.partitions", Integer.toString(Work.BUCKETS));
        try (JavaSparkContext spark = new JavaSparkContext()) {
            // The list includes the driver.
            while (spark.sc().statusTracker().getExecutorInfos().length <= EXECUTORS) {
                Thread.sleep(50);
            }
            Meter.run(new SparkJobs(spark), arguments);
        }
    }

    @Override
    public List<Long> elements(List<Long> seeds) {
        return spark.parallelize(seeds, EXECUTORS).map(Work::hash).collect();
    }

    @Override
    public double[] kMeans(List<String> files) {
        JavaRDD<double[]> parts =
                spark.parallelize(files, files.size()).map(Work::points).cache();
        double[] centres = Work.firstCentres();
        for (int i = 0; i < Work.ITERATIONS; i++) {
            double[] now = centres;
            centres = Work.means(parts.map(part -> Work.assign(part, now)).reduce(Work::plus));
        }
        parts.unpersist(true);
        return centres;
    }

    /// Uses the SQL engine, which is faster here than `distinct` of an RDD.
    @Override
    public void distinct(String input, String output) {
        SparkSession.builder()
                .getOrCreate()
                .read()
                .text(input)
                .distinct()
                .write()
                .text(output);
    }
}
