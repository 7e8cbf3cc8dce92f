package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.MapEntries;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the decoders of arrays and objects. They start at the opening token, and read into the lists and maps of an adapter. */
public final class JsonDecoders {

    private JsonDecoders() {}

    public static JsonDecoder list(JsonDecoder item, Supplier<Collection<@Nullable Object>> lists) {
        return json -> {
            Collection<@Nullable Object> list = lists.get();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                list.add(item.read(json));
            }
            return list;
        };
    }

    /** @param values returns the decoder for the value of a name */
    public static JsonDecoder object(
            Conversion key,
            Function<String, JsonDecoder> values,
            Supplier<Map<@Nullable Object, @Nullable Object>> maps) {
        return json -> {
            Map<@Nullable Object, @Nullable Object> map = maps.get();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                MapEntries.add(map, key.apply(name), values.apply(name).read(json));
            }
            return map;
        };
    }

    /** Reads the array of pairs that Connect writes for a map with other keys than text. */
    public static JsonDecoder pairs(
            JsonDecoder key, JsonDecoder value, Supplier<Map<@Nullable Object, @Nullable Object>> maps) {
        return json -> {
            Map<@Nullable Object, @Nullable Object> map = maps.get();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                requirePair(json.isExpectedStartArrayToken() && json.nextToken() != JsonToken.END_ARRAY);
                Object first = key.read(json);
                requirePair(json.nextToken() != JsonToken.END_ARRAY);
                MapEntries.add(map, first, value.read(json));
                requirePair(json.nextToken() == JsonToken.END_ARRAY);
            }
            return map;
        };
    }

    private static void requirePair(boolean condition) throws ValueException {
        if (!condition) {
            throw new ValueException("is a map whose keys are no strings: write each entry as [key, value]");
        }
    }
}
