package dev.millrace.rows.value;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads JSON without rounding: a number is a {@code Long}, a {@code BigDecimal}, or the {@code Double} -0.0. */
public final class JsonReader {

    /** Reading and writing recurse, on threads with small stacks. */
    public static final int DEPTH_MAX = 200;

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private JsonReader() {}

    /** Returns a map, a list, a string, a number, a boolean or null. */
    public static @Nullable Object read(String text) throws ValueException {
        try (JsonParser json = JSON.createParser(text)) {
            json.nextToken();
            Object value = value(json, 0);
            if (json.nextToken() != null) {
                throw new ValueException("has text after the end of its JSON");
            }
            return value;
        } catch (StreamConstraintsException | NumberFormatException e) {
            throw new ValueException("has a number, name or text that is too long for JSON");
        } catch (IOException e) {
            throw new ValueException("is no JSON, or has a name twice");
        }
    }

    /** Reads the value that begins with a parser's current token. */
    public static @Nullable Object read(JsonParser json) throws IOException, ValueException {
        return value(json, 0);
    }

    private static @Nullable Object value(JsonParser json, int depth) throws IOException, ValueException {
        if (!json.hasCurrentToken()) {
            throw new ValueException("is no JSON");
        }
        if (depth > DEPTH_MAX) {
            throw new ValueException("is nested more than " + DEPTH_MAX + " levels deep");
        }
        return switch (json.currentToken()) {
            case START_OBJECT -> object(json, depth);
            case START_ARRAY -> array(json, depth);
            case VALUE_TRUE, VALUE_FALSE -> Boolean.valueOf(json.getBooleanValue());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(json);
            case VALUE_NULL -> null;
            default -> json.getText();
        };
    }

    private static Object number(JsonParser json) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NUMBER_INT
                && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
            return json.getLongValue();
        }
        BigDecimal decimal = json.getDecimalValue();
        if (decimal.signum() == 0 && json.getText().startsWith("-")) {
            return -0.0;
        }
        return decimal;
    }

    private static Map<String, @Nullable Object> object(JsonParser json, int depth) throws IOException, ValueException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            fields.put(name, value(json, depth + 1));
        }
        return fields;
    }

    private static List<@Nullable Object> array(JsonParser json, int depth) throws IOException, ValueException {
        List<@Nullable Object> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(json, depth + 1));
        }
        return elements;
    }
}
