package dev.hypha.compatibility;

import dev.hypha.testkit.internal.Checkout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One way in which nodes write messages to each other, as one version of Hypha has it. A message is given as a line of
/// text: JSON as it is, and other bytes in hexadecimal.
///
/// @param name the name of its file of golden messages
/// @param types the types of messages that have this format
/// @param isExact whether a message must keep its very bytes. Otherwise readers skip the fields that they do not know
record MessageFormat(
        String name, List<Class<?>> types, boolean isExact, Samples samples, Writer writer, Reader reader) {
    private static final HexFormat HEX = HexFormat.of();
    private static final String JOBS = "dev.hypha.jobs.internal.";
    private static final String STREAM = "dev.hypha.stream.internal.";
    private static final String COORDINATION = "dev.hypha.coordination.internal.";
    private static final Samples PLAIN = new Samples(Map.of(), List.of());

    interface Writer {
        String write(Class<?> type, Object message) throws ReflectiveOperationException;
    }

    interface Reader {
        Object read(Class<?> type, String line) throws ReflectiveOperationException;
    }

    /// Those of later releases come last.
    static List<MessageFormat> all(ClassLoader version) throws ReflectiveOperationException {
        List<MessageFormat> all = new ArrayList<>(
                List.of(coordination(version), streamMaster(version), streamRounds(version), graphMaster(version)));
        if (version.getResource("dev/hypha/ledger/Ledger.class") != null) {
            all.add(ledger(version));
        }
        return all;
    }

    Class<?> type(String simpleName) {
        return types.stream()
                .filter(each -> each.getSimpleName().equals(simpleName))
                .findAny()
                .orElseThrow(() -> new AssertionError(name + " has no message " + simpleName));
    }

    private static MessageFormat coordination(ClassLoader version) throws ReflectiveOperationException {
        return ofRecordCodec(
                "coordination", load(version, COORDINATION + "net.Message", COORDINATION + "state.Entry"), PLAIN);
    }

    /// What programs ask the member of a ledger.
    private static MessageFormat ledger(ClassLoader version) throws ReflectiveOperationException {
        String ledger = "dev.hypha.ledger.";
        Reflected founding = Reflected.type(version, ledger + "Founding")
                .call(
                        "read",
                        Checkout.file("libraries/ledger/src/test/resources/dev/hypha/ledger/format-1/founding.json"));
        String name = (String) founding.call("id").value();
        List<Object> given = Stream.of(
                        founding,
                        founding.call("roster"),
                        Reflected.type(version, ledger + "Proof$Sibling").create(true, "ab".repeat(48)),
                        Reflected.type(version, ledger + "SpaceRules$Rule").create(name, 1000L),
                        Reflected.type(version, ledger + "internal.state.Action$Upload")
                                .create(1, "AGFzbQ=="),
                        Reflected.type(version, ledger + "internal.state.Action$Send")
                                .create(name, "to", 5L))
                .map(Reflected::value)
                .toList();
        return ofRecordCodec(
                "ledger",
                load(version, ledger + "internal.member.Question", ledger + "internal.member.Answer"),
                new Samples(Map.of(), given));
    }

    private static MessageFormat ofRecordCodec(String name, List<Class<?>> types, Samples samples) {
        return new MessageFormat(
                name,
                types,
                true,
                samples,
                (type, message) -> hex(new Reflected(type).constant("CODEC").call("encode", message)),
                (type, line) -> new Reflected(type)
                        .constant("CODEC")
                        .call("decode", (Object) HEX.parseHex(line))
                        .value());
    }

    private static MessageFormat streamMaster(ClassLoader version) throws ReflectiveOperationException {
        String plan = STREAM + "cluster.StreamPlan";
        Map<Class<?>, Class<?>> chosen = new HashMap<>();
        chosen.put(version.loadClass(JOBS + "JobPlan"), version.loadClass(plan));
        chosen.put(version.loadClass(JOBS + "JobNews"), version.loadClass(plan + "$News"));
        chosen.put(version.loadClass(JOBS + "JobEnding"), version.loadClass(plan + "$Ending"));
        Reflected messages = Reflected.type(version, STREAM + "cluster.Messages");
        return new MessageFormat(
                "stream-master",
                load(
                        version,
                        JOBS + "MasterRequest",
                        JOBS + "MasterAnswer",
                        JOBS + "JobRecord",
                        JOBS + "StoreSettings",
                        plan,
                        plan + "$Checked",
                        STREAM + "cluster.WorkerTask$Start"),
                false,
                new Samples(chosen, List.of()),
                (_, message) -> (String) messages.call("write", message).value(),
                (type, line) -> messages.call("read", line, type).value());
    }

    /// What the driver and the workers of a stream tell each other in each round.
    private static MessageFormat streamRounds(ClassLoader version) throws ReflectiveOperationException {
        Reflected pipe = Reflected.type(version, STREAM + "cluster.Pipe");
        List<Class<?>> types = load(version, STREAM + "worker.Round", STREAM + "worker.WorkerLoop$Reply");
        Map<Class<?>, Reflected> codecs =
                Map.of(types.getFirst(), pipe.constant("ROUNDS"), types.getLast(), pipe.constant("REPLIES"));
        Reflected input = Reflected.type(version, STREAM + "data.ByteReader");
        return new MessageFormat(
                "stream-rounds",
                types,
                true,
                PLAIN,
                (type, message) -> hex(codecs.get(type).call("encode", message)),
                (type, line) -> codecs.get(type)
                        .call("read", input.create((Object) HEX.parseHex(line)).value())
                        .value());
    }

    /// The forms in which graph jobs send a `MasterRequest` and a `MasterAnswer`, as values of calls.
    private static MessageFormat graphMaster(ClassLoader version) throws ReflectiveOperationException {
        String graph = "dev.hypha.graph.internal.cluster.Graph";
        Reflected catalogues =
                Reflected.type(version, "dev.hypha.codec.CatalogueSet").call("find", version);
        Object codec = Reflected.type(version, "dev.hypha.codec.ForyCodec")
                .call("forFewValues", catalogues.value())
                .value();
        return new MessageFormat(
                "graph-master",
                load(version, graph + "Request", graph + "Answer"),
                false,
                new Samples(Map.of(), List.of(graphJob(version))),
                (_, message) -> {
                    ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
                    Reflected.type(version, "dev.hypha.spi.WireWriter")
                            .create(codec, bytes)
                            .call("writeValue", message);
                    return HEX.formatHex(bytes.array(), 0, bytes.position());
                },
                (_, line) -> Reflected.type(version, "dev.hypha.spi.WireReader")
                        .create(codec, ByteBuffer.wrap(HEX.parseHex(line)))
                        .call("readValue")
                        .value());
    }

    private static Object graphJob(ClassLoader version) throws ReflectiveOperationException {
        String spec = "dev.hypha.graph.JobSpec";
        return Reflected.type(version, spec)
                .call("named", "ranks")
                .call("source", "edges", Map.of("path", "/data/web.e"))
                .call("algorithm", "pagerank", Map.of("iterations", "20"))
                .call(
                        "execution",
                        Reflected.type(version, spec + "$Execution")
                                .create(3, 2, 12, "range", 100, "disk = ssd")
                                .value())
                .call(
                        "checkpoint",
                        Reflected.type(version, spec + "$Checkpointing")
                                .create(5, "file", Map.of("path", "/data/checkpoints"))
                                .value())
                .call("build")
                .value();
    }

    private static String hex(Reflected bytes) {
        return HEX.formatHex((byte[]) bytes.value());
    }

    private static List<Class<?>> load(ClassLoader version, String... names) throws ClassNotFoundException {
        Class<?>[] types = new Class<?>[names.length];
        for (int i = 0; i < names.length; i++) {
            types[i] = version.loadClass(names[i]);
        }
        return List.of(types);
    }
}
