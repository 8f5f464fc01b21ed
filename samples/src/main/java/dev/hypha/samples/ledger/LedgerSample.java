package dev.hypha.samples.ledger;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Registers;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.host.MemberProcess;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Retry;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.samples.workers.QuietLog;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Three of four companies approve a release while the fourth lies. A customer, who is no member, lets its rollout
/// wait for the receipt, and checks it when all members are stopped.
///
/// Look at [#approve] for the ledger, and at [#PLAN] for the rollout.
public final class LedgerSample {
    private static final String GOOD = "sha256:9f2c";
    private static final String BAD = "sha256:0bad";

    @SuppressWarnings("InlineFormatString") // readers should find the plan at the top
    private static final String PLAN = """
            name: release-v7
            stages:
              - name: approval
                steps:
                  - type: await-receipt
                    ledger: "%1$s"
                    founding: "%2$sfounding.json"
                    receipt: "%2$sreceipt.json"
                    register: releases/v7
                    interval: 200ms
                health: {type: none}
              - name: release
                steps:
                  - {type: set-configuration, target: "%2$sshop.properties", set: {version: v7}}
                health: {type: none}
            tenants:
              - {name: shop}
            """;

    private final Path folder;
    private final List<String> faults = new ArrayList<>();

    private LedgerSample(Path folder) {
        this.folder = folder;
    }

    /// Runs the sample, and exits with 1 if anything differs from what the ledger promises.
    ///
    /// @param arguments `--in-memory` to run the members in this JVM
    public static void main(String[] arguments) throws IOException, InterruptedException {
        boolean inMemory = List.of(arguments).equals(List.of("--in-memory"));
        if (arguments.length > 0 && !inMemory) {
            System.out.println("Usage: hypha sample ledger [--in-memory]");
            System.exit(arguments[0].matches("-h|--help") ? 0 : 2);
        }
        QuietLog.errors();
        LedgerSample sample =
                new LedgerSample(Files.createTempDirectory("hypha-ledger-").toRealPath());
        try {
            sample.run(MemberProcess.installedEngine().filter(_ -> !inMemory));
        } finally {
            NodeFolder.deleteTree(sample.folder);
        }
        sample.faults.forEach(fault -> System.out.println("WRONG: " + fault));
        if (sample.faults.isEmpty()) {
            System.out.println("RIGHT: only the release that three companies approved was rolled out");
        }
        System.exit(sample.faults.isEmpty() ? 0 : 1);
    }

    private void run(Optional<String> engine) throws IOException, InterruptedException {
        System.out.println(
                engine.isPresent()
                        ? "Four companies start their members, each in a process:"
                        : "Four companies run their members in this JVM. With the add-on of docs/ledger.md, each has a process.");
        Path configuration = Files.writeString(folder.resolve("shop.properties"), "version=v6\n");
        try (LocalRuntime customer = LocalRuntime.start()) {
            RolloutDriver.builder(customer).allow(folder.toUri().toString()).start();
            Founding founding;
            Rollout rollout;
            Receipt receipt;
            try (Companies companies =
                    engine.isPresent() ? Companies.inProcesses(folder, engine.get()) : Companies.inMemory()) {
                founding = companies.founding();
                Files.writeString(folder.resolve("founding.json"), founding.toJson());
                rollout = Rollouts.of(customer).submit(new Plan(PLAN.formatted(founding.id(), folder.toUri())));
                receipt = approve(companies);
            }
            System.out.println("All members are stopped. The customer's rollout still waits for a receipt.");

            Files.writeString(folder.resolve("receipt.json"), receipt.toJson().replace(GOOD, BAD));
            expect(
                    "the rollout, given a receipt in which umbrella has changed the release",
                    RolloutState.FAILED,
                    rollout.await().plan().state());
            expect("the shop", "version=v6", Files.readString(configuration).strip());

            Files.writeString(folder.resolve("receipt.json"), receipt.toJson());
            rollout.retry(Retry.AFRESH);
            expect(
                    "the rollout, given the true receipt",
                    RolloutState.COMPLETED,
                    rollout.await().plan().state());
            expect("the shop", "version=v7", Files.readString(configuration).strip());
            Receipt.read(folder.resolve("receipt.json")).verify(founding);
            expect(
                    "the receipt, signed by "
                            + String.join(", ", receipt.proof().signers()),
                    '"' + GOOD + '"',
                    receipt.value());
        }
    }

    private Receipt approve(Companies companies) throws InterruptedException {
        Ledger acme = companies.of("acme");
        Proposal good =
                acme.propose(List.of(acme.registers("releases", String.class).putting("v7", GOOD, Condition.absent())));
        expect("acme's proposal of " + GOOD, Proposal.Status.WAITING, good.status());

        // Its own member checks nothing: these commands reach the log, and every member refuses them there.
        Ledger umbrella = companies.of("umbrella");
        Registers<String> releases = umbrella.registers("releases", String.class);
        String answer = "written";
        try {
            releases.put("v7", BAD);
        } catch (LedgerException e) {
            answer = e.code();
        }
        expect("umbrella's write of " + BAD + " without approvals", "HYP-LEDGER-003", answer);
        long bad = umbrella.propose(List.of(releases.putting("v7", BAD, Condition.always())))
                .id();
        umbrella.approve(bad);
        expect(
                "umbrella's proposal, after it has approved three times",
                Proposal.Status.WAITING,
                umbrella.approve(bad).status());
        umbrella.reject(good.id());

        expect(
                "acme's proposal, after globex has approved",
                Proposal.Status.WAITING,
                companies.of("globex").approve(good.id()).status());
        expect(
                "acme's proposal, after initech has approved",
                Proposal.Status.COMMITTED,
                companies.of("initech").approve(good.id()).status());
        return acme.receipt("releases", "v7");
    }

    private void expect(String what, Object wanted, Object found) {
        System.out.println(
                what + ": " + (found instanceof Enum<?> state ? state.name().toLowerCase(Locale.ROOT) : found));
        if (!wanted.equals(found)) {
            faults.add(what + " should be " + wanted);
        }
    }
}
