package dev.hypha.stream.protobuf.internal;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The position of a type in its `.proto` file, from the outermost type inwards. It follows the id of a schema, as
/// zigzag numbers behind their count; a count of zero stands for the first type.
record MessageIndexes(List<Integer> indexes) {
    private static final MessageIndexes FIRST = new MessageIndexes(List.of(0));
    private static final int DEPTH_MAX = 100;

    /// The position in the type's own file.
    static MessageIndexes of(Descriptor type) {
        List<Integer> indexes = new ArrayList<>();
        for (Descriptor each = type; each != null; each = each.getContainingType()) {
            indexes.addFirst(each.getIndex());
        }
        return new MessageIndexes(indexes);
    }

    /// The position in a schema of a registry; empty if that has no type of this name. Some registries only give the
    /// text of the file, for which Protobuf's library has no parser: the type's own file stands in for it.
    static Optional<MessageIndexes> in(String schema, Descriptor type) {
        FileDescriptorProto file;
        try {
            file = FileDescriptorProto.parseFrom(Base64.getDecoder().decode(schema));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            return Optional.of(of(type));
        }
        String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
        if (!type.getFullName().startsWith(prefix)) {
            return Optional.empty();
        }
        List<Integer> indexes = new ArrayList<>();
        List<DescriptorProto> types = file.getMessageTypeList();
        for (String name : type.getFullName().substring(prefix.length()).split("\\.", -1)) {
            int index = types.stream().map(DescriptorProto::getName).toList().indexOf(name);
            if (index < 0) {
                return Optional.empty();
            }
            indexes.add(index);
            types = types.get(index).getNestedTypeList();
        }
        return Optional.of(new MessageIndexes(indexes));
    }

    static MessageIndexes read(CodedInputStream in) throws IOException {
        int count = in.readSInt32();
        if (count < 0 || count > DEPTH_MAX) {
            throw new InvalidProtocolBufferException("the position of its type is missing after the id");
        }
        List<Integer> indexes = new ArrayList<>();
        while (indexes.size() < count) {
            indexes.add(in.readSInt32());
        }
        return count == 0 ? FIRST : new MessageIndexes(indexes);
    }

    void write(OutputStream bytes) throws IOException {
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 0);
        List<Integer> written = equals(FIRST) ? List.of() : indexes;
        out.writeSInt32NoTag(written.size());
        for (int index : written) {
            out.writeSInt32NoTag(index);
        }
        out.flush();
    }
}
