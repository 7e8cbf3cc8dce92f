package dev.millrace.streams.record.stored;

import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RecordClass;
import dev.millrace.streams.record.UnfitValueException;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Stores the components of a record class. Each has an id, the CRC-32 of its name. They are stored in the order of their
 * ids and without nulls, so that neither their order in the class nor a new component that is null changes the bytes of a key.
 */
final class RecordForm implements NamedForm {

    /** Follows the last component. */
    static final int END = 0;

    final RecordClass recordClass;
    /** The components in the order of their ids. */
    final Field[] fields;

    private final Class<?> type;
    private final byte[] storedName;
    private final @Nullable Object[] absent;

    /** @param integral whether the component is a byte, short, int or long. All are stored as long, so that widening keeps a key */
    record Field(int id, int index, DeclaredType type, boolean integral) {}

    RecordForm(Class<?> type) {
        this.type = type;
        this.storedName = NamedForm.encode(type.getName());
        this.recordClass = RecordClass.of(type);
        this.fields = IntStream.range(0, recordClass.components().size())
                .mapToObj(this::field)
                .sorted(Comparator.comparingInt(Field::id))
                .toArray(Field[]::new);
        this.absent = new Object[fields.length];
        for (int place = 0; place < fields.length; place++) {
            Field field = fields[place];
            absent[field.index] = absentValue(field.type.raw());
            if (place > 0 && fields[place - 1].id == field.id) {
                throw new UnfitValueException("the names " + recordClass.nameOf(field.index) + " and "
                        + recordClass.nameOf(fields[place - 1].index) + " have the same hash: rename one");
            }
        }
    }

    @Override
    public Class<?> type() {
        return type;
    }

    @Override
    public byte[] storedName() {
        return storedName;
    }

    /** Returns the values of a record that has no stored component. */
    @Nullable
    Object[] absentValues() {
        return absent.clone();
    }

    private Field field(int index) {
        var component = recordClass.components().get(index);
        var crc = new CRC32();
        crc.update(component.getName().getBytes(StandardCharsets.UTF_8));
        DeclaredType declared = DeclaredType.of(type).resolve(component.getGenericType());
        requireReadable(declared, index);
        // The lowest bit is set, so that the first byte of an id is never END.
        return new Field((int) crc.getValue() | 1, index, declared, Widening.isIntegral(declared.boxed()));
    }

    /** Refuses a collection or map that could be written, but not created again when it is read. */
    private void requireReadable(DeclaredType declared, int index) {
        Class<?> raw = declared.raw();
        if ((Collection.class.isAssignableFrom(raw) && Containers.collection(raw) == null)
                || (Map.class.isAssignableFrom(raw) && Containers.map(raw) == null)) {
            throw new UnfitValueException("the type " + declared + " can't be stored: declare a List, Set or Map")
                    .at(recordClass.nameOf(index));
        }
        declared.arguments().forEach(argument -> requireReadable(argument, index));
    }

    private static @Nullable Object absentValue(Class<?> type) {
        if (type == Optional.class) {
            return Optional.empty();
        }
        return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
    }
}
