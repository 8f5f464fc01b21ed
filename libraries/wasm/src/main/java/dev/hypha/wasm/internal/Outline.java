package dev.hypha.wasm.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Walks over the sections of a module before Endive parses them. Endive allocates whatever a length says, so each
/// length must fit into its section. For one thread.
///
/// @see <a href="https://webassembly.github.io/spec/core/binary/modules.html">The binary format</a>
final class Outline {
    static final int LOCALS_MAX = 10_000;

    private static final byte[] HEADER = {0, 'a', 's', 'm', 1, 0, 0, 0};
    private static final int ALL_LOCALS_MAX = 5_000_000;
    private static final int IMPORTS_MAX = 1000;
    private static final int PARAMETERS_MAX = 250;
    private static final int TABLES_MAX = 10;
    private static final int NAME_CHARS_MAX = 200;

    private final String name;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final Map<Integer, String> functionNames = new HashMap<>();
    private long allLocals;
    private long codeBytes;
    private int mostLocals;

    private Outline(String name) {
        this.name = name;
    }

    /// @throws WasmException if the bytes are no module, or use a proposal that has no limits here
    static Outline of(String name, byte[] module) {
        if (module.length < HEADER.length || !Arrays.equals(module, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            throw ModuleCheck.refusal(
                    name,
                    module.length >= HEADER.length && Arrays.equals(module, 0, 4, HEADER, 0, 4)
                            ? "is a component, or of another version; build a core module, as for wasm32-unknown-unknown"
                            : "is no WebAssembly module; deploy the .wasm file that the compiler has written");
        }
        Outline outline = new Outline(name);
        outline.kept.writeBytes(HEADER);
        ByteBuffer in = ByteBuffer.wrap(module).position(HEADER.length);
        int start = 0;
        try {
            while (in.hasRemaining()) {
                start = in.position();
                byte id = in.get();
                outline.section(id, part(in));
                if (id != 0) { // custom sections may be large, and only the names are needed
                    outline.kept.write(module, start, in.position() - start);
                }
            }
        } catch (BufferUnderflowException e) {
            throw ModuleCheck.refusal(
                    name, "is damaged or cut off in the section at byte " + start + "; build it again");
        }
        return outline;
    }

    /// The module without its custom sections.
    byte[] module() {
        return kept.toByteArray();
    }

    Map<Integer, String> functionNames() {
        return functionNames;
    }

    long codeBytes() {
        return codeBytes;
    }

    int mostLocals() {
        return mostLocals;
    }

    private void section(byte id, ByteBuffer in) {
        switch (id) {
            case 0 -> custom(in);
            case 1 -> each(in, Integer.MAX_VALUE, "types", this::type);
            case 2 -> each(in, IMPORTS_MAX, "imports", this::imported);
            case 4 -> each(in, TABLES_MAX, "tables", this::table);
            case 5 -> each(in, 1, "memories", this::limits);
            case 7 -> each(in, Integer.MAX_VALUE, "exports", Outline::export);
            case 9 -> each(in, Integer.MAX_VALUE, "elements", this::element);
            case 10 -> {
                codeBytes += in.remaining();
                each(in, Integer.MAX_VALUE, "functions", body -> locals(part(body)));
            }
            case 11 -> each(in, Integer.MAX_VALUE, "data segments", this::data);
            case 13 -> throw ModuleCheck.unsupported(name, "exceptions");
            default -> {}
        }
    }

    private void each(ByteBuffer in, int most, String what, Consumer<ByteBuffer> entry) {
        int count = length(in);
        if (count > most) {
            throw ModuleCheck.refusal(name, "has " + count + " " + what + " where at most " + most + " are allowed");
        }
        for (int i = 0; i < count; i++) {
            entry.accept(in);
        }
    }

    private void custom(ByteBuffer in) {
        if (!text(in).equals("name")) {
            return;
        }
        try {
            while (in.hasRemaining()) {
                boolean isOfFunctions = in.get() == 1;
                ByteBuffer names = part(in);
                for (int left = isOfFunctions ? length(names) : 0; left > 0; left--) {
                    functionNames.put((int) number(names), text(names));
                }
            }
        } catch (BufferUnderflowException e) {
            // By the specification, a wrong custom section does not make a module invalid.
        }
    }

    private void type(ByteBuffer in) {
        if (in.get() != 0x60) {
            throw ModuleCheck.unsupported(name, "garbage collection");
        }
        each(in, PARAMETERS_MAX, "parameters", this::valueType);
        each(in, PARAMETERS_MAX, "results", this::valueType);
    }

    private void valueType(ByteBuffer in) {
        switch (in.get()) {
            case 0x7f, 0x7e, 0x7d, 0x7c, 0x70, 0x6f -> {}
            case 0x7b -> throw ModuleCheck.unsupported(name, "SIMD");
            default -> throw ModuleCheck.unsupported(name, "garbage collection or typed references");
        }
    }

    private void imported(ByteBuffer in) {
        String imported = "'" + text(in) + "' '" + text(in) + "'";
        if (in.get() != 0) {
            throw ModuleCheck.refusal(
                    name,
                    "imports " + imported + ", which is no function; let it have its own memory, tables and globals");
        }
        number(in);
    }

    private void table(ByteBuffer in) {
        valueType(in);
        limits(in);
    }

    private void limits(ByteBuffer in) {
        byte flags = in.get();
        if ((flags & ~1) != 0) {
            throw ModuleCheck.unsupported(name, (flags & 2) != 0 ? "threads" : "64-bit memory");
        }
        number(in);
        if (flags == 1) {
            number(in);
        }
    }

    private static void export(ByteBuffer in) {
        part(in);
        in.get();
        number(in);
    }

    private void element(ByteBuffer in) {
        long flags = number(in);
        if ((flags & 3) == 2) {
            number(in); // the table
        }
        if ((flags & 1) == 0) {
            expression(in);
        }
        if ((flags & 3) != 0 && (flags & 4) != 0) {
            valueType(in);
        } else if ((flags & 3) != 0) {
            number(in);
        }
        each(in, Limits.TABLE_ENTRIES, "table entries", (flags & 4) != 0 ? this::expression : Outline::number);
    }

    private void locals(ByteBuffer in) {
        long count = 0;
        for (int groups = length(in); groups > 0; groups--) {
            count += number(in) & 0xffffffffL;
            valueType(in);
        }
        allLocals += count;
        if (count > LOCALS_MAX || allLocals > ALL_LOCALS_MAX) {
            throw ModuleCheck.refusal(
                    name,
                    "has more than " + LOCALS_MAX + " locals in a function, or " + ALL_LOCALS_MAX
                            + " in all; build it with optimizations");
        }
        mostLocals = Math.max(mostLocals, (int) count);
    }

    private void data(ByteBuffer in) {
        long mode = number(in);
        if (mode == 2) {
            number(in); // the memory
        }
        if (mode != 1) {
            expression(in);
        }
        part(in);
    }

    /// Skips a constant expression: constants, globals, references, and sums and products of integers.
    private void expression(ByteBuffer in) {
        for (int opcode = in.get() & 0xff; opcode != 0x0b; opcode = in.get() & 0xff) {
            switch (opcode) {
                case 0x41, 0x42, 0x23, 0xd0, 0xd2 -> number(in);
                case 0x6a, 0x6b, 0x6c, 0x7c, 0x7d, 0x7e -> {}
                default -> throw new BufferUnderflowException();
            }
        }
    }

    /// Reads LEB128.
    private static long number(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new BufferUnderflowException();
    }

    private static int length(ByteBuffer in) {
        long length = number(in);
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return (int) length;
    }

    /// Takes a length and as many bytes.
    private static ByteBuffer part(ByteBuffer in) {
        int length = length(in);
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    private static String text(ByteBuffer in) {
        ByteBuffer bytes = part(in);
        return Guest.printable(UTF_8.decode(bytes.limit(Math.min(bytes.limit(), NAME_CHARS_MAX)))
                .toString());
    }
}
