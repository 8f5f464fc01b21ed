package dev.hypha.ledger.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.rollout.spi.RolloutExtension;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.spi.internal.TextFiles;
import dev.hypha.text.Options;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/// Waits until a document is a true receipt for a register's value. It asks no member, and trusts only the id in the
/// plan.
final class AwaitReceipt implements Step {
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final Callable<Optional<byte[]>> receipt;
    private final Callable<Optional<byte[]>> founding;
    private final String ledger;
    private final String register;
    private final Optional<String> value;
    private final int rosterMin;
    private final Duration interval;

    AwaitReceipt(Options options, RolloutExtension.Registry registry) {
        receipt = registry.document(options, "receipt");
        founding = registry.document(options, "founding");
        ledger = options.text("ledger");
        register = options.text("register");
        value = options.value("value").map(_ -> options.text("value"));
        rosterMin = options.number("min-roster", 0, Integer.MAX_VALUE, 0);
        interval = options.duration("interval", Duration.ofSeconds(2));
        if (!ledger.isEmpty() && !Hashes.isName(ledger)) {
            options.problem(
                    "ledger", "must be the id of a ledger, as 'hypha ledger status' shows it, was '" + ledger + "'");
        }
        if (!register.isEmpty() && !register.matches("(?s)[^/]+/.+")) {
            options.problem("register", "must be SPACE/KEY, such as releases/v7, was '" + register + "'");
        }
    }

    @Override
    public void run(StepContext context) throws Exception {
        Founding trusted = Founding.parse(TextFiles.decode(founding.call()
                .orElseThrow(() -> new LedgerException(
                        "HYP-LEDGER-001 the step's founding does not exist; copy the ledger's file there"))));
        if (!trusted.id().equals(ledger)) {
            throw new LedgerException("HYP-LEDGER-001 the step's founding has the id " + trusted.id()
                    + ", and the plan names " + ledger + "; find out which is right");
        }
        Optional<String> refused = Optional.empty();
        for (; ; Thread.sleep(interval)) {
            Optional<String> text = read(context);
            try {
                if (text.isPresent() && accepts(Receipt.parse(text.get()), trusted, context)) {
                    return;
                }
            } catch (LedgerException e) {
                if (text.equals(refused)) { // the first time, it may have been half written
                    throw e;
                }
                refused = text;
            }
        }
    }

    private Optional<String> read(StepContext context) throws Exception {
        try {
            Optional<byte[]> bytes = receipt.call();
            context.progress("waiting for the receipt of " + register);
            return bytes.map(content -> new String(TextFiles.utf8(content), UTF_8));
        } catch (IOException e) {
            context.progress("the receipt of " + register + " cannot be read yet: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// A true receipt of something else may be that of the last release, which the next one replaces.
    private boolean accepts(Receipt found, Founding trusted, StepContext context) {
        long roster = found.verify(trusted).number();
        String name = found.space() + "/" + found.key();
        if (!name.equals(register)
                || !value.map(wanted -> isSame(wanted, found.value())).orElse(true)
                || roster < rosterMin) {
            context.progress("waiting for the receipt of " + register + "; there is one of roster " + roster + " for "
                    + name + " = " + found.value());
            return false;
        }
        context.outputs().put("receipt.revision", Long.toString(found.revision()));
        context.outputs().put("receipt.signers", String.join(",", found.proof().signers()));
        return true;
    }

    /// A plan has only texts, so the wanted one is either the stored string, or JSON.
    private static boolean isSame(String wanted, String json) {
        try {
            JsonNode stored = JSON.readTree(json);
            return stored.isTextual() ? stored.equals(TextNode.valueOf(wanted)) : stored.equals(JSON.readTree(wanted));
        } catch (JsonProcessingException e) {
            return false;
        }
    }
}
