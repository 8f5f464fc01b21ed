package dev.hypha.cli.internal.run.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.transport.Endpoint;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a worker needs to start. It travels on standard input, so the key is in no file and no list of processes.
///
/// @param credentials also give the names of the worker and of its cluster
/// @param address the one at which others reach its host
/// @param grace how long it waits for a connection that has broken
/// @param traits for placement
/// @param settings for the program's setups
/// @param properties system properties that its command line lacks
public record Assignment(
        TlsCredentials credentials,
        Endpoint listen,
        String address,
        Duration grace,
        CommonOptions common,
        Traits traits,
        Map<String, String> settings,
        Map<String, String> properties) {
    private static final String SOURCE = "the worker's input";

    /// What `--label` and `--resource` say of one worker.
    public record Traits(Map<String, String> labels, Map<String, Long> resources) {}

    /// One line. Both ends have the same jars, so it needs no version.
    public String line() {
        List<String> fields = new ArrayList<>(List.of(
                PemKeys.text(credentials.key()),
                Pem.text(credentials.chain()),
                Pem.text(List.copyOf(credentials.roots())),
                listen.toString(),
                address,
                grace.toString(),
                common.bucket().orElse(""),
                Integer.toString(common.folders().size())));
        common.folders().forEach(each -> fields.add(each.toString()));
        for (Map<String, ?> each : List.of(traits.labels(), traits.resources(), settings, properties)) {
            fields.add(Integer.toString(each.size()));
            each.forEach((name, value) -> fields.addAll(List.of(name, value.toString())));
        }
        return fields.stream().map(each -> URLEncoder.encode(each, UTF_8)).collect(Collectors.joining(" "));
    }

    /// Reads a [#line].
    public static Assignment parse(String line) {
        Iterator<String> fields = Stream.of(line.split(" ", -1))
                .map(each -> URLDecoder.decode(each, UTF_8))
                .iterator();
        TlsCredentials credentials = new TlsCredentials(
                PemKeys.parse(SOURCE, fields.next().getBytes(UTF_8), Passphrase.NONE),
                Pem.certificates(SOURCE, fields.next().getBytes(UTF_8)),
                Set.copyOf(Pem.certificates(SOURCE, fields.next().getBytes(UTF_8))),
                List.of());
        Endpoint listen = Endpoint.parse(fields.next());
        String address = fields.next();
        Duration grace = Duration.parse(fields.next());
        Optional<String> bucket = Optional.of(fields.next()).filter(text -> !text.isEmpty());
        List<Path> commonFolders = new ArrayList<>();
        for (int left = Integer.parseInt(fields.next()); left > 0; left--) {
            commonFolders.add(Path.of(fields.next()));
        }
        Map<String, String> labels = mapOf(fields);
        Map<String, Long> resources = new HashMap<>();
        mapOf(fields).forEach((name, amount) -> resources.put(name, Long.valueOf(amount)));
        return new Assignment(
                credentials,
                listen,
                address,
                grace,
                new CommonOptions(commonFolders, bucket),
                new Traits(labels, resources),
                mapOf(fields),
                mapOf(fields));
    }

    private static Map<String, String> mapOf(Iterator<String> fields) {
        Map<String, String> map = new HashMap<>();
        for (int left = Integer.parseInt(fields.next()); left > 0; left--) {
            map.put(fields.next(), fields.next());
        }
        return map;
    }
}
