package dev.millrace.streams.record.stored;

import dev.millrace.rows.binary.BinaryOutput;
import java.nio.charset.StandardCharsets;

/** The stored form of a record class or an enum. It starts with the name of the class. */
sealed interface NamedForm permits RecordForm, EnumForm {

    ClassValue<NamedForm> ALL = new ClassValue<>() {
        @Override
        protected NamedForm computeValue(Class<?> type) {
            return type.isRecord() ? new RecordForm(type) : new EnumForm(type);
        }
    };

    Class<?> type();

    /** Returns the name of the class as it is stored. */
    byte[] storedName();

    /** Returns a name after its length. */
    static byte[] encode(String name) {
        var out = new BinaryOutput(name.length());
        out.writeBytes(name.getBytes(StandardCharsets.UTF_8));
        return out.toBytes();
    }
}
