package dev.millrace.streams.record.stored;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.UnfitValueException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Reads the stored form of keys or of values into the classes as they are today. Any thread. */
final class StoredReader implements Deserializer<Object> {

    static final String OR_START_OVER = ", or give the store another name";

    private final StoredClasses classes;
    private final boolean isKey;

    StoredReader(StoredClasses classes, boolean isKey) {
        this.classes = classes;
        this.isKey = isKey;
    }

    @Override
    public @Nullable Object deserialize(String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        if (bytes.length == 0 || (bytes[0] & 0xFF) < Tag.FIRST || (bytes[0] & 0xFF) > Tag.LAST) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        try {
            var in = new BinaryInput(bytes, 0, Containers.DEPTH_MAX);
            Object value = read(in, DeclaredType.ANY);
            in.requireEnd();
            return value;
        } catch (ValueException e) {
            throw new UnfitValueException(e);
        }
    }

    @Nullable
    Object read(BinaryInput in, DeclaredType type) throws ValueException {
        int tag = in.readByte();
        return switch (tag) {
            case Tag.NULL -> null;
            case Tag.TEXT -> fit(in.readString(), type);
            case Tag.UTF16_TEXT -> fit(readUtf16(in), type);
            case Tag.LONG -> readLong(OrderedNumbers.read(in), type);
            default ->
                fit(
                        tag >= Tag.FIRST_SCALAR
                                ? ScalarForm.read(tag, in)
                                : readNested(tag, in, type.withoutOptional()),
                        type);
        };
    }

    private static Object readLong(long number, DeclaredType type) {
        Object fitted = Widening.whole(type.raw(), number);
        return fitted != null ? fitted : fit(number, type);
    }

    private static String readUtf16(BinaryInput in) throws ValueException {
        char[] units = new char[in.readLength()];
        for (int index = 0; index < units.length; index++) {
            units[index] = (char) in.readLittleEndian(Character.BYTES);
        }
        return new String(units);
    }

    private Object readNested(int tag, BinaryInput in, DeclaredType type) throws ValueException {
        in.descend(1);
        Object value = switch (tag) {
            case Tag.RECORD -> readRecord(in, type);
            case Tag.ENUM -> form(EnumForm.class, in).read(in);
            case Tag.KEY_VALUE -> readPair(in, type);
            case Tag.OPTIONAL -> Optional.ofNullable(read(in, type));
            case Tag.LIST -> readItems(in, type, ArrayList.class);
            case Tag.LINKED_LIST -> readItems(in, type, LinkedList.class);
            case Tag.DEQUE -> readItems(in, type, ArrayDeque.class);
            case Tag.SET -> readItems(in, type, LinkedHashSet.class);
            case Tag.SORTED_SET -> readItems(in, type, TreeSet.class);
            case Tag.MAP -> readMap(in, type, LinkedHashMap.class);
            case Tag.SORTED_MAP -> readMap(in, type, TreeMap.class);
            default -> throw BinaryInput.damaged("a tag is unknown");
        };
        in.ascend(1);
        return value;
    }

    @SuppressWarnings("NullAway") // Either part may be null, which KeyValue does not annotate.
    private Object readPair(BinaryInput in, DeclaredType type) throws ValueException {
        return new KeyValue<>(read(in, type.argument(0)), read(in, type.argument(1)));
    }

    private Object readRecord(BinaryInput in, DeclaredType type) throws ValueException {
        RecordForm form = form(RecordForm.class, in);
        boolean generic = type.raw() == form.type() && !type.arguments().isEmpty();
        @Nullable Object[] values = form.absentValues();
        int place = 0;
        for (int first = in.readByte(); first != RecordForm.END; first = in.readByte()) {
            int id = first | (int) in.readLittleEndian(Integer.BYTES - 1) << Byte.SIZE;
            while (place < form.fields.length && form.fields[place].id() < id) {
                place++;
            }
            if (place == form.fields.length || form.fields[place].id() != id) {
                skipRemoved(in, form);
                continue;
            }
            int index = form.fields[place].index();
            try {
                values[index] = read(
                        in,
                        generic
                                ? type.resolve(
                                        form.recordClass.components().get(index).getGenericType())
                                : form.fields[place].type());
            } catch (UnfitValueException e) {
                throw e.at(form.recordClass.nameOf(index));
            }
        }
        return form.recordClass.create(values);
    }

    private void skipRemoved(BinaryInput in, RecordForm form) throws ValueException {
        if (isKey) {
            throw new UnfitValueException("the key " + form.type().getName()
                    + " has lost a component, so different keys would become one: add it again" + OR_START_OVER);
        }
        skip(in);
    }

    /** Skips a value without loading its classes, which may be gone. */
    private static void skip(BinaryInput in) throws ValueException {
        int tag = in.readByte();
        in.descend(1);
        switch (tag) {
            case Tag.NULL -> {}
            case Tag.TEXT -> in.skip(in.readLength());
            case Tag.UTF16_TEXT -> readUtf16(in);
            case Tag.LONG -> OrderedNumbers.read(in);
            case Tag.ENUM -> {
                in.skip(in.readLength());
                in.skip(in.readLength());
            }
            case Tag.RECORD -> {
                in.skip(in.readLength());
                while (in.readByte() != RecordForm.END) {
                    in.skip(Integer.BYTES - 1);
                    skip(in);
                }
            }
            case Tag.OPTIONAL -> skip(in);
            case Tag.KEY_VALUE -> skip(in, 2);
            case Tag.LIST, Tag.LINKED_LIST, Tag.DEQUE, Tag.SET, Tag.SORTED_SET -> skip(in, in.readLength());
            case Tag.MAP, Tag.SORTED_MAP -> skip(in, 2L * in.readLength());
            default -> ScalarForm.read(tag, in);
        }
        in.ascend(1);
    }

    private static void skip(BinaryInput in, long count) throws ValueException {
        for (long left = count; left > 0; left--) {
            skip(in);
        }
    }

    private Object readItems(BinaryInput in, DeclaredType type, Class<?> stored) throws ValueException {
        Collection<@Nullable Object> items =
                Containers.collection(type.raw().isAssignableFrom(stored) ? stored : type.raw());
        int count = in.readLength();
        if (items == null) {
            throw changed(stored, type);
        }
        for (int index = 0; index < count; index++) {
            items.add(read(in, type.argument(0)));
        }
        if (items.size() != count) {
            throw changed(stored, type);
        }
        return items;
    }

    private Object readMap(BinaryInput in, DeclaredType type, Class<?> stored) throws ValueException {
        Map<@Nullable Object, @Nullable Object> map =
                Containers.map(type.raw().isAssignableFrom(stored) ? stored : type.raw());
        if (map == null) {
            throw changed(stored, type);
        }
        for (int left = in.readLength(); left > 0; left--) {
            map.put(read(in, type.argument(0)), read(in, type.argument(1)));
        }
        return map;
    }

    private <F extends NamedForm> F form(Class<F> kind, BinaryInput in) throws ValueException {
        NamedForm form = classes.read(in);
        if (!kind.isInstance(form)) {
            throw new UnfitValueException("the stored class " + form.type().getName()
                    + " has changed between record and enum: change it back" + OR_START_OVER);
        }
        return kind.cast(form);
    }

    private static Object fit(Object value, DeclaredType type) {
        if (type.boxed().isInstance(value)) {
            return value;
        } else if (type.raw() == Optional.class) {
            return Optional.of(fit(value, type.argument(0)));
        }
        Object widened = Widening.to(type.boxed(), value);
        if (widened == null) {
            throw changed(value.getClass(), type);
        }
        return widened;
    }

    private static UnfitValueException changed(Class<?> stored, DeclaredType type) {
        return new UnfitValueException("a stored " + stored.getSimpleName() + " does not fit the type " + type
                + ": change the type back, or rename the component to drop its stored values");
    }
}
