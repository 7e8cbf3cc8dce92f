package dev.millrace.streams.record.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.json.FlatObject;
import dev.millrace.rows.json.JsonDecoder;
import dev.millrace.rows.json.JsonDecoders;
import dev.millrace.rows.json.JsonNumbers;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Unicode;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.Reading;
import dev.millrace.streams.record.mapping.JavaTypes;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compiles the reader for a pair of a schema and a Java type. {@code Object} takes maps, lists and the values in them. */
final class JsonReaders {

    private final Map<List<Object>, JsonDecoder> compiled = new HashMap<>();

    JsonDecoder of(ConnectSchema schema, DeclaredType type) {
        if (schema.isItemOf(type)) {
            return asList(schema, of(schema, type.argument(0)));
        }
        JsonDecoder general = lazy(schema, type);
        return schema.isPlain() && type.reading() == null ? direct(type.boxed(), general) : general;
    }

    private static JsonDecoder asList(ConnectSchema schema, JsonDecoder item) {
        boolean omitsEmptyText = schema.omitsEmptyText();
        return json -> {
            boolean isAbsent = omitsEmptyText && json.hasToken(JsonToken.VALUE_STRING) && json.getTextLength() == 0;
            Object value = isAbsent ? null : item.read(json);
            return value == null ? List.of() : List.of(value);
        };
    }

    private JsonDecoder lazy(ConnectSchema schema, DeclaredType type) {
        return compiled.computeIfAbsent(List.of(schema, type), pair -> new Lazy(schema, type));
    }

    /** Is compiled at its first use, since a type may contain itself. */
    private final class Lazy implements JsonDecoder {
        private final ConnectSchema schema;
        private final DeclaredType type;
        private @Nullable JsonDecoder reader;

        Lazy(ConnectSchema schema, DeclaredType type) {
            this.schema = schema;
            this.type = type;
        }

        @Override
        public @Nullable Object read(JsonParser json) throws IOException, ValueException {
            if (json.hasToken(JsonToken.VALUE_NULL)) {
                return type.raw() == Optional.class ? Optional.empty() : null;
            }
            if (reader == null) {
                reader = compile(schema, type);
            }
            return reader.read(json);
        }
    }

    /** Returns the record of a {@link FlatObject}, or null. */
    static @Nullable Object readFlat(JsonDecoder decoder, byte[] json, int start, int end) {
        return decoder instanceof Lazy lazy && lazy.reader instanceof JsonRecordReader record
                ? record.readFlat(json, start, end)
                : null;
    }

    private JsonDecoder compile(ConnectSchema schema, DeclaredType type) throws ValueException {
        Class<?> raw = type.raw();
        if (raw == Optional.class) {
            JsonDecoder content = of(schema, type.argument(0));
            return json -> Optional.ofNullable(content.read(json));
        }
        JsonDecoder converted = converted(schema, type);
        if (type.isRecord()) {
            return new JsonRecordReader(this, schema, new RecordMapping(type), converted);
        } else if (raw != Object.class && Containers.collection(raw) != null && !JavaTypes.isScalar(type)) {
            JsonDecoder items = items(schema, type);
            return json -> json.isExpectedStartArrayToken() ? items.read(json) : converted.read(json);
        } else if (raw != Object.class && Containers.map(raw) != null) {
            JsonDecoder entries = entries(schema, type);
            return json -> json.isExpectedStartObjectToken() || (json.isExpectedStartArrayToken() && schema.is("map"))
                    ? entries.read(json)
                    : converted.read(json);
        }
        return converted;
    }

    /** Reads text and numbers without a conversion where the JSON has the wanted type. */
    private static JsonDecoder direct(Class<?> type, JsonDecoder general) {
        if (type == String.class) {
            return json -> json.hasToken(JsonToken.VALUE_STRING) ? json.getText() : general.read(json);
        } else if (type == Integer.class) {
            return json -> isInt(json) ? (Object) json.getIntValue() : general.read(json);
        } else if (type == Long.class) {
            return json -> JsonNumbers.isLong(json) ? (Object) json.getLongValue() : general.read(json);
        } else if (type == BigDecimal.class) {
            return json -> json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? json.getDecimalValue() : general.read(json);
        }
        return general;
    }

    private static boolean isInt(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT) && json.getNumberType() == JsonParser.NumberType.INT;
    }

    /** Returns the conversion for the values in JSON, but for an {@link JavaTypes#isEmptyCell empty cell}. */
    static Conversion conversion(ConnectSchema schema, DeclaredType type) throws ValueException {
        Conversion decoder = schema.decoder();
        Conversion conversion = schema.isExact() ? exact(type) : Documents.to(type, schema.logicalType());
        Map<String, Object> numbers = schema.numbers();
        if (type.isNumeric() && !numbers.isEmpty()) {
            return value -> conversion.apply(numbers.getOrDefault(value.toString(), value));
        }
        return value -> conversion.apply(decoder.apply(value));
    }

    /** A field of Protobuf may change between text and bytes, which are its UTF-8. */
    private static Conversion exact(DeclaredType type) {
        Conversion usual = Documents.to(type, null);
        if (type.raw() == byte[].class) {
            return value -> value instanceof String text ? text.getBytes(UTF_8) : usual.apply(value);
        } else if (type.reading() instanceof Reading.Scalar own && own.isJson()) {
            Conversion ofJson = Documents.to(type, LogicalType.JSON);
            return value -> ofJson.apply(Documents.textOf(value));
        }
        return value -> {
            if (value instanceof List && type.raw() == String.class) {
                throw new ValueException("is a list in this record's schema, and text in the query's")
                        .withRemedy("make it a list again in the schema");
            }
            return usual.apply(
                    value instanceof byte[] bytes && Unicode.isUtf8(bytes) ? new String(bytes, UTF_8) : value);
        };
    }

    private JsonDecoder converted(ConnectSchema schema, DeclaredType type) throws ValueException {
        Conversion conversion = conversion(schema, type);
        JsonDecoder items = items(schema, DeclaredType.ANY);
        JsonDecoder entries = entries(schema, DeclaredType.ANY);
        return json -> {
            Object value = switch (json.currentToken()) {
                case START_OBJECT -> entries.read(json);
                case START_ARRAY -> items.read(json);
                default -> JsonReader.read(json);
            };
            return JavaTypes.isEmptyCell(requireNonNull(value), type) ? null : conversion.apply(value);
        };
    }

    private JsonDecoder items(ConnectSchema schema, DeclaredType type) {
        return JsonDecoders.list(
                of(schema.part("items"), type.argument(0)), () -> requireNonNull(Containers.collection(type.raw())));
    }

    /** Reads an object, or the array of pairs that Connect writes for other keys than text. */
    private JsonDecoder entries(ConnectSchema schema, DeclaredType type) {
        JsonDecoder value = of(schema.part("values"), type.argument(1));
        var fields = new HashMap<String, JsonDecoder>();
        schema.fields().forEach((name, field) -> fields.put(name, of(field, type.argument(1))));
        Supplier<Map<@Nullable Object, @Nullable Object>> maps = () -> requireNonNull(Containers.map(type.raw()));
        JsonDecoder object =
                JsonDecoders.object(JavaTypes.to(type.argument(0)), name -> fields.getOrDefault(name, value), maps);
        JsonDecoder pairs = JsonDecoders.pairs(of(schema.part("keys"), type.argument(0)), value, maps);
        return json -> (json.isExpectedStartObjectToken() ? object : pairs).read(json);
    }
}
