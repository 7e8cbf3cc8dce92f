package dev.millrace.rows.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts values to a type that {@link WiderTypes} has found. */
public final class Widening {
    private static final ValueText TEXT = ValueText.plain(ZoneOffset.UTC);
    private static final JsonWriter DOCUMENTS = new JsonWriter(TEXT);

    private Widening() {}

    /** Returns the conversion of values that are not null. */
    public static Conversion of(Schema from, Schema to) {
        ValueType own = ConnectTypes.valueType(from);
        ValueType wide = ConnectTypes.valueType(to);
        if (from.equals(to) || (from.type().isPrimitive() && from.name() == null && own == wide)) {
            return Conversion.NONE;
        }
        return switch (wide) {
            case STRUCT -> own == wide ? struct(from, to) : exact(from, to);
            case ARRAY -> own == wide ? array(of(from.valueSchema(), to.valueSchema())) : exact(from, to);
            case MAP ->
                own == wide
                        ? map(of(from.keySchema(), to.keySchema()), of(from.valueSchema(), to.valueSchema()))
                        : exact(from, to);
            case STRING -> value -> TEXT.of(from, value);
            case JSON -> own == wide ? Conversion.NONE : value -> DOCUMENTS.text(from, value);
            case BYTES ->
                own == wide ? exact(from, to) : value -> TEXT.of(from, value).getBytes(UTF_8);
            default -> exact(from, to);
        };
    }

    private static Conversion exact(Schema from, Schema to) {
        return value -> Objects.requireNonNull(ConnectValues.toConnect(to, ConnectValues.toJava(from, value)));
    }

    private static Conversion struct(Schema from, Schema to) {
        Field[] fields = from.fields().toArray(Field[]::new);
        FieldSetter[] setters = FieldSetter.of(
                Stream.of(fields).map(field -> to.field(field.name())).toList());
        Conversion[] conversions = Stream.of(fields)
                .map(field -> of(field.schema(), to.field(field.name()).schema()))
                .toArray(Conversion[]::new);
        return value -> {
            Struct wide = new Struct(to);
            for (int i = 0; i < fields.length; i++) {
                try {
                    setters[i].setUnchecked(wide, apply(conversions[i], Fields.value((Struct) value, fields[i])));
                } catch (ValueException e) {
                    throw e.in(fields[i].name());
                }
            }
            return wide;
        };
    }

    private static Conversion array(Conversion elements) {
        return value -> {
            List<@Nullable Object> wide = new ArrayList<>();
            for (Object element : (Collection<?>) value) {
                wide.add(apply(elements, element));
            }
            return wide;
        };
    }

    private static Conversion map(Conversion keys, Conversion values) {
        return value -> {
            Map<@Nullable Object, @Nullable Object> wide = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                wide.put(apply(keys, entry.getKey()), apply(values, entry.getValue()));
            }
            return wide;
        };
    }

    private static @Nullable Object apply(Conversion conversion, @Nullable Object value) throws ValueException {
        return value == null ? null : conversion.apply(value);
    }
}
