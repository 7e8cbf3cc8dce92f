package dev.millrace.streams.record.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.Conversions;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Compiles the reader for a pair of a schema and a Java type. {@code Object} takes maps, lists and the values in them. */
final class JsonReaders {

    private final Map<List<Object>, JsonReader> compiled = new HashMap<>();

    JsonReader of(ConnectSchema schema, DeclaredType type) {
        JsonReader general = lazy(schema, type);
        return schema.isPlain() ? direct(type.boxed(), general) : general;
    }

    /** Returns a reader that is compiled at its first use, since a type may contain itself. */
    private JsonReader lazy(ConnectSchema schema, DeclaredType type) {
        return compiled.computeIfAbsent(List.of(schema, type), pair -> new JsonReader() {
            private @Nullable JsonReader reader;

            @Override
            public @Nullable Object read(JsonParser json) throws IOException {
                if (json.hasToken(JsonToken.VALUE_NULL)) {
                    return type.raw() == Optional.class ? Optional.empty() : null;
                }
                if (reader == null) {
                    reader = compile(schema, type);
                }
                return reader.read(json);
            }
        });
    }

    private JsonReader compile(ConnectSchema schema, DeclaredType type) {
        Class<?> raw = type.raw();
        if (raw == Optional.class) {
            JsonReader content = of(schema, type.argument(0));
            return json -> Optional.ofNullable(content.read(json));
        }
        JsonReader converted = converted(schema, type);
        if (raw.isRecord()) {
            var record = new JsonRecordReader(this, schema, new RecordMapping(type));
            return json -> json.isExpectedStartObjectToken() ? record.read(json) : converted.read(json);
        } else if (raw != Object.class && Containers.collection(raw) != null && !Conversions.isScalar(type)) {
            JsonReader items = items(schema, type);
            return json -> json.isExpectedStartArrayToken() ? items.read(json) : converted.read(json);
        } else if (raw != Object.class && Containers.map(raw) != null) {
            JsonReader entries = entries(schema, type);
            return json -> json.isExpectedStartObjectToken() || (json.isExpectedStartArrayToken() && schema.is("map"))
                    ? entries.read(json)
                    : converted.read(json);
        }
        return converted;
    }

    /** Reads text and numbers without a conversion where the JSON has the wanted type. */
    private static JsonReader direct(Class<?> type, JsonReader general) {
        if (type == String.class) {
            return json -> json.hasToken(JsonToken.VALUE_STRING) ? json.getText() : general.read(json);
        } else if (type == Integer.class) {
            return json -> isInt(json) ? (Object) json.getIntValue() : general.read(json);
        } else if (type == Long.class) {
            return json -> json.hasToken(JsonToken.VALUE_NUMBER_INT)
                            && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER
                    ? (Object) json.getLongValue()
                    : general.read(json);
        } else if (type == BigDecimal.class) {
            return json -> json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? json.getDecimalValue() : general.read(json);
        }
        return general;
    }

    private static boolean isInt(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT) && json.getNumberType() == JsonParser.NumberType.INT;
    }

    private JsonReader converted(ConnectSchema schema, DeclaredType type) {
        UnaryOperator<Object> decoder = schema.decoder();
        UnaryOperator<Object> conversion = Documents.to(type);
        JsonReader items = items(schema, DeclaredType.ANY);
        JsonReader entries = entries(schema, DeclaredType.ANY);
        return json -> {
            Object value =
                    switch (json.currentToken()) {
                        case START_OBJECT -> entries.read(json);
                        case START_ARRAY -> items.read(json);
                        case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
                        case VALUE_NUMBER_INT -> wholeNumber(json);
                        case VALUE_NUMBER_FLOAT -> fraction(json, type);
                        default -> json.getText();
                    };
            return Conversions.isEmptyCell(requireNonNull(value), type) ? null : conversion.apply(decoder.apply(value));
        };
    }

    private static Object wholeNumber(JsonParser json) throws IOException {
        return json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                ? json.getDecimalValue()
                : (Object) json.getLongValue();
    }

    private static Object fraction(JsonParser json, DeclaredType type) throws IOException {
        BigDecimal decimal = json.getDecimalValue();
        boolean isNegativeZero = decimal.signum() == 0 && json.getText().startsWith("-");
        return isNegativeZero && type.raw() != BigDecimal.class ? (Object) (-0.0) : decimal;
    }

    private JsonReader items(ConnectSchema schema, DeclaredType type) {
        JsonReader item = of(schema.part("items"), type.argument(0));
        return json -> {
            Collection<Object> items = requireNonNull(Containers.collection(type.raw()));
            while (json.nextToken() != JsonToken.END_ARRAY) {
                items.add(item.read(json));
            }
            return items;
        };
    }

    /** Reads an object, or the array of pairs that Connect writes for other keys than text. */
    private JsonReader entries(ConnectSchema schema, DeclaredType type) {
        JsonReader key = of(schema.part("keys"), type.argument(0));
        UnaryOperator<Object> keyOfName = Conversions.to(type.argument(0));
        JsonReader value = of(schema.part("values"), type.argument(1));
        var fields = new HashMap<String, JsonReader>();
        schema.fields().forEach((name, field) -> fields.put(name, of(field, type.argument(1))));
        return json -> {
            Map<Object, Object> map = requireNonNull(Containers.map(type.raw()));
            if (json.isExpectedStartObjectToken()) {
                for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                    json.nextToken();
                    map.put(
                            keyOfName.apply(name),
                            fields.getOrDefault(name, value).read(json));
                }
                return map;
            }
            while (json.nextToken() != JsonToken.END_ARRAY) {
                requirePair(json.isExpectedStartArrayToken() && json.nextToken() != JsonToken.END_ARRAY);
                Object first = key.read(json);
                requirePair(json.nextToken() != JsonToken.END_ARRAY);
                map.put(first, value.read(json));
                requirePair(json.nextToken() == JsonToken.END_ARRAY);
            }
            return map;
        };
    }

    private static void requirePair(boolean condition) {
        if (!condition) {
            throw new UnfitValueException("an entry of the map is no pair of key and value");
        }
    }
}
