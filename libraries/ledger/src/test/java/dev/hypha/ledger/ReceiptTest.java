package dev.hypha.ledger;

import static dev.hypha.ledger.Steps.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.internal.proof.RegisterCell;
import dev.hypha.security.internal.Ed25519;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Receipts that the test signs itself, for six members of equal weight.
class ReceiptTest {
    private static final Proof.Sibling NEIGHBOUR = new Proof.Sibling(true, "ab".repeat(Hashes.BYTES));

    private final Map<String, KeyPair> keys = new TreeMap<>();
    private final Founding founding = Founding.of(
            "partners",
            Stream.of("a", "b", "c", "d", "e", "f").map(this::member).toList(),
            List.of());
    private final Receipt receipt = signedBy("a", "b", "c", "d", "e");

    @TempDir
    Path folder;

    private Member member(String name) {
        return new Member(
                name,
                name + ":1",
                Ed25519.text(keys.computeIfAbsent(name, _ -> Ed25519.generate()).getPublic()),
                1);
    }

    private Proof proof(byte[] leaf, String... signers) {
        byte[] root = Hashes.parent(HexFormat.of().parseHex(NEIGHBOUR.hash()), leaf);
        return new Proof(
                List.of(NEIGHBOUR),
                Stream.of(signers)
                        .map(each -> new Proof.Signed(
                                each, Ed25519.sign(keys.get(each).getPrivate(), root)))
                        .toList());
    }

    private Receipt signedBy(String... signers) {
        return after(List.of(), signers);
    }

    private Receipt after(List<Handover> rosters, String... signers) {
        byte[] leaf = new RegisterCell(founding.id(), 7, "a", "\"sure?\"").hash("releases", "shop/v7");
        return new Receipt(founding.id(), "releases", "shop/v7", "\"sure?\"", 7, "a", proof(leaf, signers), rosters);
    }

    private void assertForged(String reason, String from, String to) {
        assertTrue(receipt.toJson().contains(from), from);
        assertRefused(
                reason, () -> Receipt.parse(receipt.toJson().replace(from, to)).verify(founding));
    }

    @Test
    void anyChangeOfItsContentIsRefused() {
        assertEquals(founding.roster(), Receipt.parse(receipt.toJson()).verify(founding));
        assertForged("has not signed", "sure", "Sure");
        assertForged("has not signed", "v7", "v8");
        assertForged("has not signed", "\"revision\" : 7", "\"revision\" : 8");
        assertForged("has not signed", "\"author\" : \"a\"", "\"author\" : \"b\"");
        assertForged("has not signed", "true", "false");
    }

    @Test
    void otherTextsForTheSameBytesAreRefused() {
        assertForged("half of a character", "sure?", "sure\\ud800");
        Receipt moved = new Receipt(
                receipt.ledger(), "releases/shop", "v7", receipt.value(), 7, "a", receipt.proof(), List.of());
        assertRefused("no ledger has such a register", () -> moved.verify(founding));
        assertForged("Duplicate field", "\"revision\" : 7", "\"revision\" : 8, \"revision\" : 7");
        assertForged("unknown field 'approved'", "\"revision\" : 7", "\"revision\" : 7, \"approved\" : true");
    }

    @Test
    void needsMoreThanTwoThirdsOfDistinctMembers() {
        assertRefused(
                "have 4 of the weight 6", () -> signedBy("a", "b", "c", "d").verify(founding));
        assertRefused(
                "counts the signer d twice",
                () -> signedBy("a", "b", "c", "d", "d").verify(founding));
        member("x");
        assertRefused("x is no member", () -> signedBy("a", "b", "c", "d", "x").verify(founding));
    }

    @Test
    void anotherLedgerWithTheSameKeysIsRefused() {
        Founding other = Founding.of("partners", founding.members(), List.of());
        assertRefused("it is of the ledger " + founding.id(), () -> receipt.verify(other));
        assertRefused(
                "has not signed",
                () -> Receipt.parse(receipt.toJson().replace(founding.id(), other.id()))
                        .verify(other));
    }

    @Test
    void aRosterMustBeSignedByTheOneBefore() {
        Roster own =
                new Roster(1, Stream.of("w", "x", "y", "z").map(this::member).toList());
        byte[] leaf = new RegisterCell(founding.id(), 3, "ledger", own.toJson()).hash("ledger", "roster/1");
        Handover proper = new Handover(own, 3, proof(leaf, "a", "b", "c", "d", "e"));
        assertEquals(own, after(List.of(proper), "x", "y", "z").verify(founding));
        assertRefused(
                "a is no member of roster 1",
                () -> after(List.of(proper), "a", "b", "c", "d", "e").verify(founding));
        assertRefused(
                "roster 1 follows roster 1",
                () -> after(List.of(proper, proper), "x", "y", "z").verify(founding));
        assertRefused(
                "roster 1 is not proven",
                () -> after(List.of(new Handover(own, 3, proof(leaf, "x", "y", "z"))), "x", "y", "z")
                        .verify(founding));
    }

    @Test
    void everyTruncationIsRefusedWithItsCode() {
        String json = receipt.toJson();
        assertRefused("it is empty", () -> Receipt.parse(""));
        assertRefused("it is cut off in line", () -> Receipt.parse(json.substring(0, json.length() / 2)));
        IntStream.range(0, json.length())
                .forEach(length -> assertRefused("HYP-LEDGER-002", () -> Receipt.parse(json.substring(0, length))));
        assertRefused("its format is 'hypha-ledger-founding/1'", () -> Receipt.parse(founding.toJson()));
        assertForged("its field 'revision' is missing", "\"revision\" : 7,", "");
    }

    @Test
    void filesAsWindowsSavesThemAreTheSame() throws IOException {
        for (Charset each : List.of(UTF_8, StandardCharsets.UTF_16LE)) {
            UnaryOperator<String> saved = json -> "\uFEFF" + json.replace("\n", "\r\n") + "\r\n";
            Receipt.read(Files.writeString(folder.resolve("r"), saved.apply(receipt.toJson()), each))
                    .verify(Founding.read(
                            Files.writeString(folder.resolve("f"), saved.apply(founding.toJson()), each)));
        }
    }
}
