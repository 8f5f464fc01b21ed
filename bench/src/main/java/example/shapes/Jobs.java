package example.shapes;

import java.util.List;

/// The jobs, as the users of one system would write them. All workers see the same folders.
public interface Jobs {
    /// Returns [Work#hash] of each seed, in their order.
    List<Long> elements(List<Long> seeds) throws Exception;

    /// Reads each file of points once, and returns the centres after [Work#ITERATIONS] steps.
    double[] kMeans(List<String> files) throws Exception;

    /// Writes the distinct lines of one folder to any number of files in another, which does not exist yet.
    void distinct(String input, String output) throws Exception;
}
