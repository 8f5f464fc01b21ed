package shop;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.reactive.function.client.WebClient;

/// A worker with a web server on Netty. It calls itself through a client, and prints what Actuator reports.
@SpringBootApplication
public class Shop {
    @DistributedFunction
    public String confirm(List<String> articles) {
        return articles + " for " + TaskContext.current().callerIdentities();
    }

    public static void main(String[] arguments) throws Exception {
        try (var context = SpringApplication.run(Shop.class, arguments);
                DistributedRuntime client = DistributedRuntime.open(Path.of(arguments[0]))) {
            System.out.println(client.spawn(ShopCalls.confirm(List.of("tea"))).join());
            WebClient web = WebClient.create(
                    "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/actuator/");
            print(web, "health");
            print(web, "metrics");
            context.getBean(DistributedRuntime.class).close();
            print(web, "health/readiness");
        }
    }

    private static void print(WebClient web, String path) {
        System.out.println(path + ": "
                + web.get()
                        .uri(path)
                        .exchangeToMono(answer -> answer.bodyToMono(String.class))
                        .block());
    }
}
