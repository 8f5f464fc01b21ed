package dev.hypha.stream.protobuf.internal;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.kafka.KafkaFormat;
import dev.hypha.stream.kafka.SchemaRegistry;
import dev.hypha.text.Options;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Provides the format `protobuf` to job files, from a set of descriptors that `protoc` has written.
public final class ProtobufProvider implements KafkaFormat.Provider {
    private static final String REMEDY = "; write it with protoc --include_imports --descriptor_set_out";

    /// For [java.util.ServiceLoader].
    public ProtobufProvider() {}

    @Override
    public String name() {
        return "protobuf";
    }

    @Override
    public KafkaFormat create(Options options, Optional<SchemaRegistry> registry) {
        String file = options.text("descriptor-file");
        TypedPath.problem(file).ifPresent(problem -> options.problem("descriptor-file", problem));
        String message = options.text("message");
        return new ProtobufCodec(registry, () -> find(Path.of(file), message));
    }

    private static Descriptor find(Path file, String name) {
        List<Descriptor> all = read(file).stream()
                .flatMap(each -> withNested(each.getMessageTypes()))
                .toList();
        return all.stream()
                .filter(each -> each.getFullName().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("the message must be one of "
                        + all.stream()
                                .map(Descriptor::getFullName)
                                .filter(each -> !each.startsWith("google.protobuf."))
                                .toList()
                        + ", was '" + name + "'"));
    }

    private static Stream<Descriptor> withNested(List<Descriptor> types) {
        return types.stream()
                .filter(each -> !each.getOptions().getMapEntry())
                .flatMap(each -> Stream.concat(Stream.of(each), withNested(each.getNestedTypes())));
    }

    private static Collection<FileDescriptor> read(Path file) {
        String subject = "the descriptor-file '" + file + "' ";
        Map<String, FileDescriptor> built = new LinkedHashMap<>();
        try (InputStream in = Files.newInputStream(file)) {
            // Each file comes after those that it imports.
            for (FileDescriptorProto each : FileDescriptorSet.parseFrom(in).getFileList()) {
                FileDescriptor[] imports = each.getDependencyList().stream()
                        .map(name -> Optional.ofNullable(built.get(name))
                                .orElseThrow(() -> new IllegalArgumentException(subject + "lacks " + name + REMEDY)))
                        .toArray(FileDescriptor[]::new);
                built.put(each.getName(), FileDescriptor.buildFrom(each, imports));
            }
        } catch (InvalidProtocolBufferException | DescriptorValidationException e) {
            throw new IllegalArgumentException(subject + "is no set of descriptors" + REMEDY, e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    subject + "cannot be read (" + e.getClass().getSimpleName() + "); provide it on every node", e);
        }
        return built.values();
    }
}
