package dev.hypha.ledger.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.internal.proof.RegisterCell;
import dev.hypha.wasm.HostFunctions;
import dev.hypha.wasm.LocalModule;
import dev.hypha.wasm.WasmException;
import dev.hypha.wasm.WasmOptions;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The WebAssembly modules of rules: stores them in pieces, and runs them.
public final class RuleModules {
    /// The beginning of the registers with the pieces, which the hash of the module, a slash and a number follow.
    public static final String PREFIX = "module/";

    private static final String UPLOAD = "upload/";
    private static final String EXPORT = "check";
    private static final String READ = "register";

    private final RegisterStore registers;
    private final Budgets budgets;
    private final Map<SpaceRules.Rule, LocalModule> loaded = new HashMap<>();

    /// The space of the running check.
    private String space = "";

    RuleModules(RegisterStore registers, Budgets budgets) {
        this.registers = registers;
        this.budgets = budgets;
    }

    /// Checks and loads a module. No limit depends on the machine: its time would let members disagree.
    ///
    /// @param read returns the value of a register, or no bytes
    /// @throws LedgerException if it cannot be a rule
    public static LocalModule load(byte[] module, long fuel, HostFunctions.Body read) {
        WasmOptions options = WasmOptions.DEFAULT
                .metered(fuel)
                .fixedHost()
                .memory(16 << 20)
                .output(4 << 20)
                .time(Duration.ofDays(365))
                .hostFunctions(READ);
        String why = "it has no export '" + EXPORT + "'";
        try {
            LocalModule made = LocalModule.load("rule", module, options, Map.of(), HostFunctions.NONE.with(READ, read));
            if (made.exports().contains(EXPORT)) {
                return made;
            }
            made.close();
        } catch (WasmException e) {
            why = String.valueOf(e.getMessage());
        }
        throw new LedgerException("HYP-LEDGER-004 the module cannot be a rule: " + why);
    }

    /// Joins the registers of a module.
    public static byte[] join(List<String> pieces) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        pieces.forEach(each -> out.writeBytes(Base64.getDecoder().decode(each)));
        return out.toByteArray();
    }

    private static String pieceKey(String prefix, int index) {
        return prefix + (index < 10 ? "0" : "") + index;
    }

    void upload(String author, Action.Upload piece) {
        String prefix = UPLOAD + author + "/";
        if (piece.index() == 0) {
            delete(prefix, _ -> true);
        }
        registers.putSystem(pieceKey(prefix, piece.index()), '"' + piece.base64() + '"');
    }

    /// Keeps the author's upload as the module of a proposal.
    void keep(String author, SpaceRules.Rule rule) {
        String prefix = PREFIX + rule.module() + "/";
        if (registers.get(RegisterCell.SYSTEM, pieceKey(prefix, 0)).isPresent()) {
            return;
        }
        List<String> pieces = registers.listSystem(UPLOAD + author + "/", String.class);
        budgets.spend((long) pieces.size() * Action.Upload.PIECE_BYTES);
        if (pieces.isEmpty() || !Hashes.nameOf(join(pieces)).equals(rule.module())) {
            throw Refusal.of(
                    "HYP-LEDGER-004 the module is missing",
                    "the last upload of " + author + " is another one; upload it again");
        }
        for (int i = 0; i < pieces.size(); i++) {
            registers.putSystem(pieceKey(prefix, i), '"' + pieces.get(i) + '"');
        }
        delete(UPLOAD + author + "/", _ -> true);
    }

    /// Forgets all modules but those of some rules.
    void keepOnly(Set<SpaceRules.Rule> used) {
        delete(PREFIX, key -> used.stream().noneMatch(rule -> key.startsWith(PREFIX + rule.module())));
        List.copyOf(loaded.keySet()).stream()
                .filter(each -> !used.contains(each))
                .forEach(each -> Objects.requireNonNull(loaded.remove(each)).close());
    }

    private void delete(String prefix, Predicate<String> which) {
        registers.table.range(RegisterCell.SYSTEM, prefix).cells().stream()
                .map(Result.Cell::key)
                .filter(which)
                .forEach(key -> registers.delete(RegisterCell.SYSTEM, key));
    }

    LocalModule moduleOf(SpaceRules.Rule rule) {
        return loaded.computeIfAbsent(
                rule,
                _ -> load(
                        join(registers.listSystem(PREFIX + rule.module() + "/", String.class)),
                        rule.fuel(),
                        this::read));
    }

    private byte[] read(byte[] key) {
        return registers
                .get(space, new String(key, UTF_8))
                .flatMap(Result.Cell::json)
                .orElse("")
                .getBytes(UTF_8);
    }

    /// Lets a rule decide about writes whose values are valid JSON.
    void check(SpaceRules.Rule rule, String author, List<Write> writes) {
        space = writes.getFirst().space();
        String input = writes.stream()
                .map(each -> "{\"key\":" + JsonText.quote(each.key())
                        + each.json().map(json -> ",\"value\":" + json).orElse("") + "}")
                .collect(Collectors.joining(
                        ",", "{\"author\":\"" + author + "\",\"space\":\"" + space + "\",\"writes\":[", "]}"));
        try {
            budgets.spend(moduleOf(rule)
                    .call(EXPORT, input.getBytes(UTF_8), (_, _) -> {})
                    .fuel());
        } catch (WasmException e) {
            throw refusal(rule, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the member stops while a rule runs");
        }
    }

    /// Only the rule's own words and its fuel are the same on all machines; the text of a trap is the JVM's.
    private Refusal refusal(SpaceRules.Rule rule, WasmException failure) {
        long fuel = failure.fuel().orElseThrow(() -> failure);
        budgets.spend(fuel);
        String subject = "HYP-LEDGER-004 the rule of '" + space + "'";
        if (failure.reason().isPresent()) {
            return Refusal.of(
                    subject + " refuses: " + new String(failure.reason().get().getBytes(UTF_8), UTF_8), "");
        }
        return fuel == rule.fuel()
                ? Refusal.of(
                        subject + " has used all its fuel of " + fuel, "write less at once, or propose another rule")
                : Refusal.of(subject + " has failed at fuel " + fuel, String.valueOf(failure.getMessage()));
    }

    void close() {
        loaded.values().forEach(LocalModule::close);
    }
}
