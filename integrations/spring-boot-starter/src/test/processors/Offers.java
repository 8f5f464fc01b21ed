package com.example.shop;

import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.WireType;
import lombok.Data;
import lombok.RequiredArgsConstructor;
import org.mapstruct.Mapper;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Service;

/// Needs all four processors: Lombok, MapStruct, Boot's and Hypha's.
@Service
@RequiredArgsConstructor
@EnableConfigurationProperties(Offers.Terms.class)
public class Offers implements ApplicationRunner {
    private final DistributedRuntime runtime;
    private final Conversion conversion;
    private final Terms terms;

    @Data
    @ConfigurationProperties("shop")
    public static class Terms {
        private int discount;
    }

    @Data
    @WireType
    public static class Article {
        private String name;
        private int cents;
    }

    public record Offer(String name, int cents) {}

    @Mapper(componentModel = "spring")
    public interface Conversion {
        Offer offer(Article article);
    }

    @DistributedFunction
    Offer offer(Article article) {
        article.setCents(article.getCents() - terms.getDiscount());
        return conversion.offer(article);
    }

    @Override
    public void run(ApplicationArguments arguments) throws InterruptedException {
        Article book = new Article();
        book.setName("book");
        book.setCents(42);
        System.out.println(runtime.spawn(OffersCalls.offer(book)).join());
    }
}
