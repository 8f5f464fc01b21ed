package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.ContextPropagator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A durable call keeps the context of the thread that has submitted it.
@Timeout(180)
class StoredContextTest extends WithWorkers {
    private static final Path FIXTURE = Path.of("src/test/resources/context-1.json");
    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

    private static final class Tenants implements ContextPropagator {
        @Override
        public String name() {
            return "tenant";
        }

        @Override
        public Optional<String> capture() {
            return Optional.of(TENANT).filter(ScopedValue::isBound).map(ScopedValue::get);
        }

        @Override
        public <R, X extends Throwable> R callWith(String value, ScopedValue.CallableOp<R, X> function) throws X {
            return ScopedValue.where(TENANT, value).call(function);
        }
    }

    private void startWithTenants(int concurrency) {
        start(concurrency, node -> node.propagating(new Tenants()));
    }

    private void submitAsAcme() {
        ScopedValue.where(TENANT, "acme").run(() -> durable.submit("order", ScriptsCalls.repeatable("order")));
    }

    @Test
    void itOutlastsARestartAndReachesStepsAndTheNextRun() throws Exception {
        scripts.define("ship", () -> TENANT.orElse("nobody"));
        scripts.define("order", () -> Durable.current().continueAsNew(ScriptsCalls.repeatable("next")));
        scripts.define("next", () -> TENANT.get() + " " + step("ship"));
        startWithTenants(0);
        submitAsAcme();
        runtime.close();

        startWithTenants(4);

        assertEquals("acme acme", join("order"));
        assertEquals(
                "nobody", durable.submit("other", ScriptsCalls.once("ship")).join());
    }

    @Test
    void itIsStoredAsInTheFixture() throws Exception {
        startWithTenants(0);
        submitAsAcme();

        assertEquals(Files.readAllLines(FIXTURE), database.sql("SELECT options FROM $calls"));
    }

    @ParameterizedTest
    @CsvSource({"false, 1, HYP-CALL-023", "true, 2, HYP-DUR-009"})
    void aCallWhoseContextCannotBeRestoredDoesNotRun(boolean hasPropagator, int version, String code) throws Exception {
        startWithTenants(0);
        submitAsAcme();
        database.sql("UPDATE $calls SET options = replace(options, ':1,', ':" + version + ",')");

        start(4, node -> {
            if (hasPropagator) {
                node.propagating(new Tenants());
            }
        });

        assertHas(failureOf("order").toString(), code);
        assertEquals(0, scripts.starts("order"));
    }
}
