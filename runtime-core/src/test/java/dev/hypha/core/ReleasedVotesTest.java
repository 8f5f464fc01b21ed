package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.Hello;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A worker uses the flag STRANGER of VOTE as one of a release does: to make itself known to a worker that it dials,
/// and in a vote about a worker that has not done so.
///
/// The frames come from a running node, because the compiler would copy today's constants into the writer.
@Timeout(120)
class ReleasedVotesTest extends ChannelProtocolFixture {
    private static final String FIXTURE = "votes.tsv";
    private static final long STRANGERS = 1 << 22;

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        ReleasedVotesTest test = new ReleasedVotesTest();
        test.start();
        Files.write(Path.of(arguments[0], FIXTURE), test.votes());
        System.exit(0);
    }

    /// The node's frames: when it dials the peer, and when it is asked about the peer before and after that has sent
    /// the same frame.
    private List<String> votes() throws InterruptedException {
        network.features = Features.VOTES | STRANGERS;
        peer.accept();
        ControlFrame introduction = nextVote(peer);

        Peer lost = new Peer();
        lost.connect();
        long incarnation = lost.hello().incarnation();
        ControlFrame aboutStranger = ask(worker(2), incarnation);

        lost.connection.send(introduction);
        var _ = ask(lost, 9); // its answer shows that the node has read the introduction
        ControlFrame aboutKnown = ask(worker(3), incarnation);

        return List.of(line("introduction", introduction), line("stranger", aboutStranger), line("known", aboutKnown));
    }

    private Peer worker(long incarnation) {
        Hello hello =
                new Hello("test", new NodeId("worker-" + incarnation), incarnation, 1, true, Map.of(), List.of(), 0);
        Peer worker = new Peer();
        worker.connection = new FakeTransport(network)
                .connect(ENDPOINT, hello, node.parts().base().values(), _ -> worker);
        return worker;
    }

    private static ControlFrame ask(Peer asking, long about) throws InterruptedException {
        asking.connection.send(new ControlFrame(FrameType.VOTE, 0, about));
        return nextVote(asking);
    }

    private static ControlFrame nextVote(Peer receiver) throws InterruptedException {
        Frame frame;
        do {
            frame = receiver.frames.take();
        } while (frame.type() != FrameType.VOTE);
        return new ControlFrame(frame.type(), frame.flags(), frame.id());
    }

    private static String line(String name, ControlFrame frame) {
        return name + "\t" + HexFormat.of().formatHex(FakeTransport.frame(frame));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aWorkerIntroducesItselfAndVotesAsOneOfARelease(Path fixture) throws Exception {
        assertEquals(Files.readAllLines(fixture), votes());
    }
}
