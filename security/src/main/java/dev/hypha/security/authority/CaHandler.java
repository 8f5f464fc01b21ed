package dev.hypha.security.authority;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsExchange;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.pem.Pem;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;

/// Answers requests to a [CaServer].
final class CaHandler implements HttpHandler {
    private static final Logger LOG = NodeLog.of(CaServer.class);
    private static final int BODY_BYTES_MAX = 16 * 1024;
    private static final String BEARER = "Bearer ";
    private static final int FORBIDDEN = 403;

    private final CertificateAuthority authority;
    private final List<CaDirectory> replaced;
    private final JoinDesk desk;
    private final AddressLimits limits;
    private final LimitedLog refusals;

    CaHandler(CertificateAuthority authority, List<CaDirectory> replaced, AddressLimits limits) {
        this.authority = authority;
        this.replaced = replaced;
        this.desk = new JoinDesk(authority, replaced);
        this.limits = limits;
        this.refusals = new LimitedLog(LOG, authority.issuer()::now);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (AddressLimits.Admission _ =
                limits.admit(exchange.getRemoteAddress().getAddress())) {
            String request =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            switch (request) {
                case "POST /v1/join" -> join(exchange);
                case "POST /v1/renew" -> renew(exchange);
                case "GET /v1/crl" -> {
                    var _ = desk.member(shown(exchange)); // any will do
                    answer(exchange, 200, lists());
                }
                default -> answer(exchange, 404, "no such request\n");
            }
        } catch (SecurityRefusal e) {
            refuse(exchange, e);
        } finally {
            exchange.close();
        }
    }

    private void join(HttpExchange exchange) throws IOException {
        byte[] request = body(exchange);
        List<X509Certificate> chain = desk.redeem(secret(exchange), request);
        issued(exchange, chain, "with a token");
    }

    private void renew(HttpExchange exchange) throws IOException {
        byte[] request = body(exchange);
        List<X509Certificate> chain = desk.renew(shown(exchange), request);
        issued(exchange, chain, "with the previous one");
    }

    private void issued(HttpExchange exchange, List<X509Certificate> chain, String how) throws IOException {
        authority
                .issued(chain.getFirst().getSerialNumber())
                .ifPresent(record -> LOG.info(
                        "issued a certificate for {} {}, serial {}, until {}, to {}",
                        record.spec().id(),
                        how,
                        Serials.text(record.serial()),
                        record.until(),
                        exchange.getRemoteAddress().getAddress().getHostAddress()));
        String text = Pem.text(chain) + Pem.text(List.of(authority.root())) + lists();
        answer(exchange, 200, text);
    }

    private static byte[] body(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        if (body.length > BODY_BYTES_MAX) {
            throw new SecurityRefusal("HYP-SEC-027", "the request has more than " + BODY_BYTES_MAX + " bytes");
        }
        return body;
    }

    private static byte[] secret(HttpExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        if (header != null && header.startsWith(BEARER)) {
            try {
                return Base64.getUrlDecoder().decode(header.substring(BEARER.length()));
            } catch (IllegalArgumentException e) { // reported below, without the text that was sent
                LOG.debug("a token is not valid base64");
            }
        }
        throw new SecurityRefusal(
                "HYP-SEC-032", "the request contains no join token; join with 'hypha cert join --token TOKEN'");
    }

    /// The certificate whose key the other end has proved to hold, regardless of who issued it.
    private static X509Certificate shown(HttpExchange exchange) {
        try {
            return (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            throw new SecurityRefusal(
                    "HYP-SEC-036",
                    "the request came without a certificate; renew while your certificate is still valid",
                    e);
        }
    }

    /// The authority's own list comes first, because older members read only the first one.
    private String lists() {
        return Pem.text(authority.currentCrl())
                + replaced.stream()
                        .flatMap(each -> Pem.revocationLists(each.revocationListFile()).stream())
                        .map(Pem::text)
                        .collect(Collectors.joining());
    }

    private void refuse(HttpExchange exchange, SecurityRefusal refusal) throws IOException {
        refusals.warn(
                "refused " + exchange.getRemoteAddress().getAddress().getHostAddress() + ": " + refusal.getMessage());
        int status = switch (refusal.code()) {
            case "HYP-SEC-027" -> 400;
            case "HYP-SEC-032", "HYP-SEC-036" -> FORBIDDEN;
            case "HYP-SEC-035" -> 429;
            default -> 500;
        };
        answer(exchange, status, refusal.getMessage() + "\n");
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", status == 200 ? "application/x-pem-file" : "text/plain");
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
