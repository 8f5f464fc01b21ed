package dev.hypha.storage.s3.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.SecretFiles;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/// Reads keys from a file: a profile of the AWS tools, lines of variables, or the CSV that Amazon's console offers.
/// No message contains anything of its content.
final class KeysFile implements AwsCredentialsProvider {
    private static final Pattern PAIR =
            Pattern.compile("(?im)^\\h*(?:export\\h+)?\"?(?:aws_)?([a-z_-]+)\"?\\h*[=:]\\h*[\"']?([^\\s\"']+)");
    private static final Pattern CSV =
            Pattern.compile("(?i)Access key ID[,;]Secret access key\\s+([^\\s,;]+)[,;](\\S+)\\s*");
    private static final Pattern PROFILE = Pattern.compile("(?m)^\\h*(?=\\[)");

    private final Path file;
    private final Supplier<Optional<String>> content;

    /// @throws IllegalArgumentException if the file has no keys now
    KeysFile(Path file) {
        this.file = file;
        this.content = SecretFiles.rereading(this::read);
    }

    private Optional<String> read() {
        try {
            String text = TextFiles.read(file);
            var _ = parse(text);
            return Optional.of(text);
        } catch (IOException e) {
            throw new IllegalArgumentException("s3.keys-file " + file + " cannot be read: " + FileTrouble.of(e), e);
        }
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return parse(content.get().orElseThrow());
    }

    private AwsCredentials parse(String text) {
        Matcher csv = CSV.matcher(text);
        if (csv.matches()) {
            return AwsBasicCredentials.create(csv.group(1), csv.group(2));
        }
        List<String> profiles =
                PROFILE.splitAsStream(text).filter(each -> each.startsWith("[")).toList();
        String chosen = profiles.size() <= 1
                ? text
                : profiles.stream()
                        .filter(each -> each.startsWith("[default]"))
                        .findFirst()
                        .orElse("");
        Map<String, String> values = new HashMap<>();
        PAIR.matcher(chosen)
                .results()
                .forEach(pair ->
                        values.put(pair.group(1).toLowerCase(Locale.ROOT).replaceAll("[_-]", ""), pair.group(2)));
        String id = values.get("accesskeyid");
        String secret = values.get("secretaccesskey");
        String token = values.get("sessiontoken");
        if (id == null || secret == null) {
            throw new IllegalArgumentException(
                    "s3.keys-file " + file
                            + " needs the lines 'aws_access_key_id = ...' and 'aws_secret_access_key = ...', of several profiles in [default]");
        }
        return token == null ? AwsBasicCredentials.create(id, secret) : AwsSessionCredentials.create(id, secret, token);
    }
}
