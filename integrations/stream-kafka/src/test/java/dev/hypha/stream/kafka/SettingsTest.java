package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    private static void check(String source, String sink) {
        StreamSpec.parse("{name: a, program: copy, sources: {in: {type: kafka, " + source
                        + "}}, sinks: {out: {type: kafka, servers: 'localhost:1', topic: b, " + sink + "}}}")
                .dryRun();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "servers: '127.0.0.1:1, [::1]:2', start: Latest, accept_loss: yes",
                "servers: ['kafka.invalid:1'], properties: {security: {protocol: SSL}, fetch.min.bytes: 5}",
                "servers: 'localhost:1', properties: {ssl.enabled.protocols: [TLSv1.2, TLSv1.3]}",
                "servers: 'localhost:1', group: none, skip-tombstones: yes, value-format: JSON",
                "servers: 'localhost:1', secret-variables: {ssl.key.password: ONLY_SET_ON_NODES}"
            })
    void aJobFileIsCheckedWithoutABroker(String source) {
        check("topic: a, " + source, "key: page, marker-topic: m");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            topic: a                                        | servers is missing
            topic: a, servers: localhost                    | must be host:port
            topic: a, servers: 'localhost:99999'            | must be host:port
            topic: a, servers: 'ali:sesame@localhost:1'     | without a user
            topic: a, servers: 'kafka.invalid:1'            | set the property security.protocol
            topic: a b, servers: 'localhost:1'              | was 'a b'
            topic: a, servers: 'localhost:1', start: newest | earliest or latest
            """)
    void aWrongSourceIsRefused(String source, String expected) {
        assertRefused(source, "", expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            properties: {sasl.jaas.config: sesame}            | is a secret
            properties: ssl.key.password=sesame               | must have keys and values
            properties: {isolation.level: read_uncommitted}   | controls the property
            properties: {linger: 5}                           | no property 'linger'
            properties: {linger.ms: soon}                     | soon
            secret-files: {client.id: id.txt}                 | cannot be a secret
            secret-variables: {ssl.key.password: open sesame} | name of an environment variable
            key: site                                         | [page, user, at]
            properties: {group.id: mine}                      | and use group
            value-format: avro                                | sinks.out.value-format.type must be json, was 'avro'
            key-format: {type: json, schema: a}               | key-format.schema is an unknown key
            registry: 'http://localhost:1'                    | is only for a value-format
            registry: 'http://schemas.invalid'                | use https, or set plaintext
            registry: 'https://ali:sesame@localhost'          | without a login
            registry: localhost                               | needs an address such as
            registry: {url: 'http://localhost', login-variable: 'ali:sesame'} | name of an environment variable
            marker-topic: b                                   | different topics
            """)
    void aWrongSinkIsRefused(String sink, String expected) {
        assertRefused("topic: a, servers: 'localhost:1'", sink, expected);
    }

    private static void assertRefused(String source, String sink, String expected) {
        String message =
                assertThrows(StreamException.class, () -> check(source, sink)).getMessage();
        assertHas(message, expected);
        assertFalse(message.contains("sesame"), message);
    }

    @Test
    void secretsComeFromTheEnvironment() {
        assertEquals("open sesame", ClientProperties.fromVariable("ssl.key.password", "HYPHA_TEST_PASSWORD"));
        KafkaCluster cluster = KafkaCluster.at("localhost:1").secretVariable("ssl.key.password", "NOT_SET");
        assertHas(assertThrows(StreamException.class, cluster::admin), "'NOT_SET'");
    }
}
