import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import java.util.*;
import org.slf4j.LoggerFactory;

/// Has its own Jackson and its own provider of SLF4J, and ends with an exception.
public class OwnLibraries {
    /// Not public, and in two class loaders.
    record Found(List<String> lines, Map<String, Found> more) {}

    @DistributedFunction
    static Found find(Found known) {
        return new Found(List.of(libraries()), Map.of("known", known));
    }

    static String libraries() {
        return "modules=" + ObjectMapper.findModules().size() + " log="
                + LoggerFactory.getLogger("shop").getClass().getSimpleName();
    }

    public static void main(String[] arguments) throws Exception {
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            IO.println(libraries() + ", "
                    + runtime.spawn(OwnLibrariesCalls.find(new Found(List.of(), Map.of()))).join().lines().getFirst());
            throw new IllegalStateException("the end");
        }
    }
}
