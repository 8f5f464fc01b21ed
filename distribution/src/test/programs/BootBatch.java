package shop;

import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;

/// Prints where a call of the injected runtime runs.
@SpringBootApplication
class BootBatch {
    @DistributedFunction
    static long pid() {
        return ProcessHandle.current().pid();
    }

    @Bean
    @Profile("advised")
    DistributedRuntime runtime() {
        return DistributedRuntime.open();
    }

    public static void main(String[] arguments) throws Exception {
        try (var context = SpringApplication.run(BootBatch.class, arguments)) {
            long pid = context.getBean(DistributedRuntime.class).spawn(BootBatchCalls.pid()).join();
            System.out.println("on a worker: " + (pid != pid()) + ", durable: " + context.containsBean("hyphaDurable"));
        }
    }
}
