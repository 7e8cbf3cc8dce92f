package dev.millrace.streams.record.stored;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.record.UnfitValueException;
import java.util.Arrays;

/** Stores the constants of an enum by their names. */
final class EnumForm implements NamedForm {

    private final Class<?> type;
    private final byte[] storedName;
    private final Enum<?>[] constants;
    private final byte[][] names;

    EnumForm(Class<?> type) {
        this.type = type;
        this.storedName = NamedForm.encode(type.getName());
        this.constants = (Enum<?>[]) type.getEnumConstants();
        this.names = Arrays.stream(constants)
                .map(constant -> NamedForm.encode(constant.name()))
                .toArray(byte[][]::new);
    }

    @Override
    public Class<?> type() {
        return type;
    }

    @Override
    public byte[] storedName() {
        return storedName;
    }

    @SuppressWarnings("EnumOrdinal") // The ordinal is only an index in memory.
    void write(Enum<?> constant, BinaryOutput out) {
        out.writeFixed(names[constant.ordinal()]);
    }

    Object read(BinaryInput in) throws ValueException {
        for (int index = 0; index < names.length; index++) {
            if (in.skipIfNext(names[index])) {
                return constants[index];
            }
        }
        throw new UnfitValueException("enum " + type.getName() + " lacks the stored constant " + in.readString()
                + ": add it again" + StoredReader.OR_START_OVER);
    }
}
