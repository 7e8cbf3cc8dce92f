package dev.millrace.rows.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.JsonReader;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes Java records as JSON, and reads them. Empty components are left out, and unknown ones ignored, so either side may be newer. */
public final class RecordJson {

    private static final JsonFactory JSON = new JsonFactory();

    private RecordJson() {}

    /** Takes a public record of strings, longs, booleans, enums, lists and such records. */
    public static String write(Record value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            write(json, value);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalArgumentException(value.getClass() + " can't be written", e);
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, Object value) throws IOException, ReflectiveOperationException {
        if (value instanceof Record) {
            json.writeStartObject();
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                Object part = component.getAccessor().invoke(value);
                if (!Objects.equals(part, empty(component.getType()))) {
                    json.writeFieldName(component.getName());
                    write(json, part);
                }
            }
            json.writeEndObject();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                write(json, element);
            }
            json.writeEndArray();
        } else {
            json.writeObject(value instanceof Enum<?> constant ? constant.name() : value);
        }
    }

    /** @throws ValueException for the JSON of anything else */
    public static <T extends Record> T read(String text, Class<T> type) throws ValueException {
        try {
            return type.cast(convert(JsonReader.read(text), type));
        } catch (ReflectiveOperationException | IllegalArgumentException | ClassCastException e) {
            throw new ValueException("is no " + type.getSimpleName());
        }
    }

    private static Object convert(@Nullable Object json, Type type) throws ReflectiveOperationException {
        if (json == null) {
            throw new IllegalArgumentException("null");
        }
        if (type instanceof ParameterizedType list) {
            List<Object> elements = new ArrayList<>();
            for (Object element : (List<?>) json) {
                elements.add(convert(element, list.getActualTypeArguments()[0]));
            }
            return List.copyOf(elements);
        }
        Class<?> wanted = (Class<?>) type;
        if (wanted.isEnum()) {
            return wanted.getField((String) json).get(null);
        }
        if (wanted.isRecord()) {
            return ofMembers((Map<?, ?>) json, wanted);
        }
        return wanted.isPrimitive() ? json : wanted.cast(json);
    }

    private static Object ofMembers(Map<?, ?> members, Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < values.length; i++) {
            types[i] = components[i].getType();
            Object member = members.get(components[i].getName());
            values[i] = member == null && !types[i].isEnum()
                    ? empty(types[i])
                    : convert(member, components[i].getGenericType());
        }
        return type.getConstructor(types).newInstance(values);
    }

    private static @Nullable Object empty(Class<?> type) {
        return Map.of(String.class, "", long.class, 0L, boolean.class, false, List.class, List.of())
                .get(type);
    }
}
