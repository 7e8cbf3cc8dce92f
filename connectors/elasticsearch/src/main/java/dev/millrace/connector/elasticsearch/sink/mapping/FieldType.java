package dev.millrace.connector.elasticsearch.sink.mapping;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Date;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** The mappings of new fields. Numbers get the widest type of their kind, since a mapping can't change when a schema does. */
public enum FieldType {
    BOOLEAN("boolean", "boolean"),
    LONG("long", "long"),
    DOUBLE("double", "double"),
    /** As Elasticsearch itself maps text. */
    TEXT("text", "string"),
    BINARY("binary", "string"),
    DATE("date", "date"),
    /** The type date_nanos alone would refuse years before 1970 and after 2262. */
    FINE_DATE("date", "date"),
    /** Plain JSON has no other form for a moment than text. Later text of another form must not be refused. */
    TEXT_DATE("date", "date"),
    FINE_TEXT_DATE("date", "date"),
    /** The only mapping that takes objects of any shape, arrays and scalars. */
    DOCUMENT("object", "string");

    private static final Pattern MOMENT = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,3}(?<fine>\\d+)?)?)?(Z|[-+]\\d\\d(:?\\d\\d)?)?");
    private static final Pattern LONG_PRECISION = Pattern.compile("[1-9]|1[0-8]");
    private static final int MILLISECOND_DIGITS = 3;
    private static final int KEYWORD_LENGTH_MAX = 256;

    private final String type;
    private final String detectedAs;

    FieldType(String type, String detectedAs) {
        this.type = type;
        this.detectedAs = detectedAs;
    }

    /**
     * Returns the type for a value without parts; null when neither schema nor value tell it.
     *
     * @param embedsJson whether JSON is stored as a document instead of as text
     */
    public static @Nullable FieldType of(@Nullable Schema schema, @Nullable Object value, boolean embedsJson) {
        if (schema == null) {
            return value == null ? null : of(value);
        }
        LogicalType logical = ConnectTypes.logicalType(schema);
        return switch (ConnectTypes.valueType(schema)) {
            case BOOLEAN -> BOOLEAN;
            case INT8, INT16, INT32, INT64 -> LONG;
            case FLOAT32, FLOAT64 -> DOUBLE;
            case DECIMAL -> fitsLong(schema.parameters()) ? LONG : DOUBLE;
            case STRING, UUID, TIME, TIME_WITH_ZONE, DURATION, INTERVAL -> TEXT;
            case JSON -> embedsJson ? DOCUMENT : TEXT;
            case BYTES -> BINARY;
            case DATE -> DATE;
            case TIMESTAMP, LOCAL_TIMESTAMP ->
                logical != null && logical.fractionDigits() > MILLISECOND_DIGITS ? FINE_DATE : DATE;
            case ARRAY -> of(schema.valueSchema(), null, embedsJson);
            case MAP, STRUCT -> null;
        };
    }

    @SuppressWarnings("JavaUtilDate") // Transforms put Connect's timestamps into values without a schema.
    private static FieldType of(Object value) {
        if (value instanceof Boolean) {
            return BOOLEAN;
        }
        if (value instanceof Number) {
            boolean isWide = value instanceof BigDecimal || value instanceof BigInteger;
            return isWide || value instanceof Double || value instanceof Float ? DOUBLE : LONG;
        }
        if (value instanceof byte[] || value instanceof ByteBuffer) {
            return BINARY;
        }
        if (value instanceof Date) {
            return DATE;
        }
        Matcher moment = MOMENT.matcher(value.toString());
        if (!moment.matches()) {
            return TEXT;
        }
        return moment.group("fine") == null ? TEXT_DATE : FINE_TEXT_DATE;
    }

    private static boolean fitsLong(@Nullable Map<String, String> parameters) {
        return parameters != null
                && "0".equals(parameters.get(Decimal.SCALE_FIELD))
                && LONG_PRECISION
                        .matcher(parameters.getOrDefault("connect.decimal.precision", ""))
                        .matches();
    }

    /** Returns the name that a dynamic template has for such values in {@code match_mapping_type}. */
    String detectedAs() {
        return detectedAs;
    }

    /** Returns whether the values have no other type than text. */
    boolean isText() {
        return this == TEXT || this == TEXT_DATE || this == FINE_TEXT_DATE;
    }

    void writeTo(ObjectNode mapping) {
        mapping.put("type", type);
        if (this == TEXT) {
            subfield(mapping, "keyword", "keyword").put("ignore_above", KEYWORD_LENGTH_MAX);
        }
        if (this == FINE_DATE || this == FINE_TEXT_DATE) {
            subfield(mapping, "nanos", "date_nanos").put("ignore_malformed", true);
        }
        if (this == TEXT_DATE || this == FINE_TEXT_DATE) {
            mapping.put("ignore_malformed", true);
        }
        if (this == DOCUMENT) {
            mapping.put("enabled", false);
        }
    }

    private static ObjectNode subfield(ObjectNode mapping, String name, String type) {
        return mapping.putObject("fields").putObject(name).put("type", type);
    }
}
