package dev.millrace.streams.record.json;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.Conversions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts decoded values as {@link Conversions} does, and also between JSON text and types with parts. */
public final class Documents {

    private Documents() {}

    /** Returns the conversion to a type. Text, as from a JSON column, becomes a record or list, and the reverse. */
    public static UnaryOperator<Object> to(DeclaredType type) {
        UnaryOperator<Object> scalar = Conversions.to(type);
        if (type.raw() == String.class) {
            return value -> !(value instanceof String) && (value instanceof Map || value instanceof List)
                    ? JsonText.textOf(value)
                    : scalar.apply(value);
        } else if (Conversions.isScalar(type) || type.raw() == Object.class) {
            return scalar;
        }
        return new UnaryOperator<>() {
            private @Nullable JsonReader reader;

            @Override
            public Object apply(Object value) {
                String text = value instanceof String given ? given.stripLeading() : "";
                if (!text.startsWith("{") && !text.startsWith("[")) {
                    throw Conversions.mismatch(value, type.toString());
                }
                if (reader == null) {
                    reader = new JsonReaders().of(ConnectSchema.NONE, type);
                }
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                try {
                    return requireNonNull(JsonText.read(bytes, 0, bytes.length, reader));
                } catch (NotJsonException e) {
                    throw Conversions.mismatch(value, type + " in JSON");
                }
            }
        };
    }
}
