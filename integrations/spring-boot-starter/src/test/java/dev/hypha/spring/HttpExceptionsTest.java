package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.WireTypes;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.server.ResponseStatusException;

/// A caller catches the exceptions of Spring's web library as themselves.
@WireTypes(ProblemDetail.class)
class HttpExceptionsTest {
    private static final String BODY = "Größe ".repeat(10_000);
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.find(HttpExceptionsTest.class.getClassLoader()));

    static final class Undecodable extends RuntimeException {
        final Charset charset = StandardCharsets.UTF_16;
    }

    private static <E extends Throwable> E arrived(Throwable thrown, Class<E> type) {
        ThrowableData data = ThrowableData.encoded(thrown, CODEC).decodedBy(CODEC);
        CallFailedException failed =
                new CallFailedException(HttpExceptionsTestCalls.fetch(), new Failure.Threw(data, new NodeId("n")));
        return failed.thrown(type).orElseThrow(() -> failed);
    }

    @DistributedFunction
    static void fetch() {}

    @Test
    void aClientErrorKeepsItsStatusHeadersAndBody() {
        HttpHeaders headers = new HttpHeaders();
        headers.addAll("Retry-After", List.of("3", "4"));
        for (HttpStatusCode status : List.of(HttpStatus.NOT_FOUND, HttpStatusCode.valueOf(499))) {
            var sent = HttpClientErrorException.create(
                    status, "No", headers, BODY.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1);

            var made = arrived(sent, HttpClientErrorException.class);

            assertEquals(sent.getMessage(), made.getMessage());
            assertEquals(status, made.getStatusCode());
            assertEquals(List.of("3", "4"), made.getResponseHeaders().get("retry-after"));
            assertEquals(BODY, made.getResponseBodyAsString());
        }
    }

    @Test
    void aResponseStatusKeepsItsProblem() {
        var sent = new ResponseStatusException(HttpStatus.CONFLICT, "sold out");
        sent.getBody().setProperty("article", 17);

        var made = arrived(sent, ResponseStatusException.class);

        assertEquals(sent.getMessage(), made.getMessage());
        assertEquals(sent.getBody(), made.getBody());
    }

    @Test
    void aCharsetArrives() {
        assertEquals(StandardCharsets.UTF_16, arrived(new Undecodable(), Undecodable.class).charset);
    }
}
