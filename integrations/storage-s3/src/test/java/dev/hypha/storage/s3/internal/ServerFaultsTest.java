package dev.hypha.storage.s3.internal;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.testkit.CheckpointServerFaultsContract;
import dev.hypha.testkit.internal.ChildJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

@Tag("process")
@Timeout(300)
@Tag("long")
class ServerFaultsTest extends CheckpointServerFaultsContract {
    private final ObjectPath top = Server.newPrefix();

    @Override
    protected CheckpointStore open(String... options) {
        return S3CheckpointStore.open(new S3Store(S3Settings.of(Server.settings("timeout", "1500ms"))), top);
    }

    @Override
    protected void kill() {
        Server.get().close();
    }

    @Override
    protected void restart() throws Exception {
        Server.get().restart();
    }

    @Override
    protected void hang() throws Exception {
        signal("-STOP");
    }

    @Override
    protected void goOn() throws Exception {
        signal("-CONT");
    }

    private static void signal(String name) throws Exception {
        ChildJvm.start(new ProcessBuilder(
                        "kill", name, Long.toString(Server.get().pid())))
                .endsWith(0);
    }
}
