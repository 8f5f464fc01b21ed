package dev.hypha.ledger.host;

import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Members;
import dev.hypha.ledger.Receipt;
import java.util.List;

/// Members in this JVM.
public final class MemoryMembers implements Members {
    private final MemoryLedger all;

    public MemoryMembers(String name) {
        all = MemoryLedger.found(name, FOUNDERS, SPACES);
    }

    @Override
    public Founding founding() {
        return all.founding();
    }

    @Override
    public Ledger of(String member) {
        return all.member(member);
    }

    @Override
    public Member introduce(String member) {
        return all.introduce(member);
    }

    @Override
    public void join(String member, Receipt latest) {
        all.start(member);
    }

    @Override
    public void kill(String member) {
        all.stop(member);
    }

    @Override
    public void start(String member) {
        all.start(member);
    }

    @Override
    public void wipe(String member) {} // each start takes the state of the others

    @Override
    public void lie(String member, List<byte[]> commands) {
        commands.forEach(all.engine(member)::submit);
    }

    @Override
    public void close() {
        all.close();
    }
}
