package dev.hypha.distribution;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Issues with OpenSSL what a volume asks of cert-manager's csi-driver, with an RSA key in PKCS#1.
final class CsiDriver {
    private static final String KEY = "csi.cert-manager.io/";

    private CsiDriver() {}

    /// Returns the volume's files by name.
    static Map<String, String> issue(Path folder, Map<String, String> attributes, String pod) throws Exception {
        Path root = folder.resolve("issuer.crt");
        Path rootKey = folder.resolve("issuer.key");
        if (!Files.exists(root)) {
            Programs.run(
                    "openssl",
                    "req",
                    "-x509",
                    "-newkey",
                    "ec",
                    "-pkeyopt",
                    "ec_paramgen_curve:P-256",
                    "-nodes",
                    "-subj",
                    "/CN=hypha",
                    "-keyout",
                    rootKey,
                    "-out",
                    root);
        }
        attributes.replaceAll((_, value) -> value.replace("${POD_NAME}", pod));
        String usages = Stream.of(attributes.get(KEY + "key-usages").split(",", -1))
                .filter(usage -> usage.endsWith(" auth"))
                .map(usage -> usage.replace(" auth", "Auth"))
                .collect(Collectors.joining(","));
        Path key = folder.resolve("issued.key");
        Programs.run("openssl", "genrsa", "-traditional", "-out", key, 2048);
        String certificate = Programs.run(
                "openssl",
                "req",
                "-new",
                "-config",
                "/dev/null",
                "-key",
                key,
                "-CA",
                root,
                "-CAkey",
                rootKey,
                "-days",
                7,
                "-subj",
                "/CN=" + attributes.get(KEY + "common-name"),
                "-addext",
                "keyUsage=critical,digitalSignature",
                "-addext",
                "extendedKeyUsage=" + usages,
                "-addext",
                "subjectAltName=" + alternativeNames(attributes));
        return Map.of(
                attributes.get(KEY + "certificate-file"), certificate,
                attributes.get(KEY + "privatekey-file"), Files.readString(key),
                attributes.get(KEY + "ca-file"), Files.readString(root));
    }

    private static String alternativeNames(Map<String, String> attributes) {
        return attributes.containsKey(KEY + "uri-sans")
                ? "URI:" + attributes.get(KEY + "uri-sans")
                : "DNS:" + attributes.get(KEY + "dns-names").replace(",", ",DNS:");
    }
}
