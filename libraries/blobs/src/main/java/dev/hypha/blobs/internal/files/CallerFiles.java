package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/// The caller's end of a connection: sends the files that a callee asks for, if its call has them, and receives those
/// of results.
final class CallerFiles implements FileCarrier.End {
    private final FileSender sender;
    private final FileReceiver receiver;
    private final CommonOffers common;
    private final BucketOffers bucket;
    private final LongFunction<Optional<FileCarrier.Spawned>> calls;

    CallerFiles(
            FileCarrier.Wire wire,
            FileDisk disk,
            CommonOffers common,
            BucketOffers bucket,
            LongFunction<Optional<FileCarrier.Spawned>> calls) {
        this.sender = new FileSender(wire);
        this.receiver = new FileReceiver(wire, disk);
        this.common = common;
        this.bucket = bucket;
        this.calls = calls;
    }

    @Override
    public void received(WireReader in) {
        switch (FileMessage.read(in)) {
            case FileMessage.Want want -> send(want);
            case FileMessage.Result result -> receive(result);
            case FileMessage.Locate request -> common.locate(request, calls.apply(request.task()));
            case FileMessage.Placed result -> common.take(result, calls.apply(result.task()));
            case FileMessage.Sign request -> bucket.sign(request, calls.apply(request.task()));
            case FileMessage.Upload request -> bucket.sign(request, calls.apply(request.task()));
            case FileMessage.Uploaded result -> bucket.take(result, calls);
            case FileMessage.Location _, FileMessage.Address _ ->
                throw new WireException("HYP-WIRE-001 a callee must not say where a file lies");
            case FileMessage.Part part -> receiver.received(part);
            case FileMessage.Ack(int cost) -> sender.acknowledged(cost);
            case FileMessage.Done(long transfer) -> {
                sender.arrived(transfer);
                bucket.ended(transfer);
            }
            case FileMessage.Stop(long transfer, String why) -> {
                sender.stopped(transfer, why);
                bucket.ended(transfer);
            }
        }
    }

    private void send(FileMessage.Want want) {
        Optional<FileCarrier.Spawned> call = calls.apply(want.task());
        Optional<OutgoingTree> file = call.flatMap(it -> argumentOf(it, want.key()));
        if (file.isEmpty()) {
            sender.refuse(want.transfer());
            return;
        }
        // Behind the files of other calls nothing of it has travelled, so its call is still free to move.
        var _ = sender.send(want.transfer(), file.get(), done -> {
            Runnable ending = call.orElseThrow().travels();
            var _ = done.whenComplete((_, _) -> ending.run());
        });
    }

    private static Optional<OutgoingTree> argumentOf(FileCarrier.Spawned call, String key) {
        return call.argument(key)
                .<OutgoingTree>map(OutgoingTree.OfDisk::new)
                .or(() -> call.object(key).map(OutgoingTree.OfBucket::new));
    }

    private void receive(FileMessage.Result result) {
        calls.apply(result.task())
                .ifPresentOrElse(
                        call -> receiver.expect(result.transfer(), result.file(), new FileReceiver.Listener() {
                            @Override
                            public void arrived(Path folder) {
                                call.received(result.file(), FileCarrier.Received.in(folder, result.file()));
                            }

                            @Override
                            public void failed(FileCarrier.Trouble why) {
                                // The callee ends the call.
                            }

                            @Override
                            public void withdrawn() {}
                        }),
                        () -> receiver.stop(result.transfer(), "its caller expects no file from this node"));
        receiver.received(result);
    }

    @Override
    public void closed() {
        sender.close();
        receiver.close();
        bucket.close();
    }
}
