package dev.millrace.connector.elasticsearch.sink.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A field of an index's mapping, or the place of a field that it lacks. Immutable. */
public final class MappedField {

    /** The type of all fields in an index whose mapping can't be read. */
    static final String UNKNOWN = "unknown";

    private static final String ABSENT = "";
    private static final String DISABLED = "disabled";
    private static final String EPOCH_DATE = "date in epoch_millis";
    private static final Set<String> NUMBERS = Set.of(
            "long", "integer", "short", "byte", "unsigned_long", "double", "float", "half_float", "scaled_float");

    private final @Nullable MappedField parent;
    private final String name;
    private final String type;
    /** Whether Elasticsearch would map a new field in this place. */
    private final boolean isDynamic;

    private final Map<String, MappedField> children;

    /** Creates a field without a mapping. */
    MappedField(@Nullable MappedField parent, String name, String type, boolean isDynamic) {
        this.parent = parent;
        this.name = name;
        this.type = type;
        this.isDynamic = isDynamic;
        this.children = Map.of();
    }

    /** Creates a field with all fields in it. Without the parameter {@code dynamic}, an object inherits it. */
    MappedField(@Nullable MappedField parent, String name, JsonNode mapping, boolean inheritsDynamic) {
        this.parent = parent;
        this.name = name;
        this.type = type(mapping);
        this.isDynamic = (type.equals("object") || type.equals("nested"))
                && mapping.path("subobjects").asText("true").equals("true")
                && mapping.path("dynamic")
                        .asText(String.valueOf(inheritsDynamic))
                        .equals("true");
        this.children = mapping.has("properties") ? new HashMap<>() : Map.of();
        for (Map.Entry<String, JsonNode> child : mapping.path("properties").properties()) {
            children.put(child.getKey(), new MappedField(this, child.getKey(), child.getValue(), isDynamic));
        }
    }

    private static String type(JsonNode mapping) {
        if (!mapping.path("enabled").asBoolean(true)) {
            return DISABLED;
        }
        String format = mapping.path("format").asText();
        return format.contains("epoch_millis") && !format.contains("date_optional_time")
                ? EPOCH_DATE
                : mapping.path("type").asText("object");
    }

    /** Returns a field in this one. Elasticsearch takes the name {@code user.id} for a field in an object. */
    public MappedField child(String childName) {
        MappedField child = children.get(childName);
        if (child != null) {
            return child;
        }
        int dot = childName.indexOf('.');
        if (dot < 0) {
            return new MappedField(this, childName, type.equals(UNKNOWN) ? UNKNOWN : ABSENT, isDynamic);
        }
        MappedField found = this;
        for (String part : childName.split("\\.", -1)) {
            found = found.child(part);
        }
        return found;
    }

    public String type() {
        return type;
    }

    public String path() {
        return parent == null || parent.parent == null ? name : parent.path() + "." + name;
    }

    /** Returns whether Elasticsearch would add the field with a guessed type. */
    public boolean isNew() {
        return isDynamic && type.equals(ABSENT);
    }

    public boolean isObject() {
        return isDisabled() || type.equals("object") || type.equals("nested") || type.equals("flattened");
    }

    /** Returns whether the field takes a date as text. */
    public boolean isDate() {
        return type.equals("date") || type.equals("date_nanos");
    }

    /** Returns whether the field takes any JSON, and does not index it. */
    public boolean isDisabled() {
        return type.equals(DISABLED);
    }

    /**
     * Returns whether the field needs a value of Debezium as the record has it: a time as a number, a decimal as an object.
     * Elasticsearch has then mapped the field by such a value, and would refuse any other.
     */
    public boolean needsEncoded(LogicalType logical) {
        return switch (logical) {
            case VARIABLE_SCALE_DECIMAL -> type.equals(UNKNOWN) || type.equals("object");
            case TIMESTAMP, LOCAL_TIMESTAMP ->
                type.equals(UNKNOWN) || type.equals(EPOCH_DATE) || NUMBERS.contains(type);
            case DATE,
                    TIME,
                    MICRO_TIME,
                    NANO_TIME,
                    MICRO_TIMESTAMP,
                    NANO_TIMESTAMP,
                    LOCAL_MICRO_TIMESTAMP,
                    LOCAL_NANO_TIMESTAMP,
                    MICRO_DURATION,
                    NANO_DURATION -> type.equals(UNKNOWN) || NUMBERS.contains(type);
            default -> false;
        };
    }

    /** Returns whether the field indexes a number without rounding it. A number that it refuses counts as held. */
    public boolean holds(Number number) {
        return switch (type) {
            case "long", "integer", "short", "byte" -> isWhole(number);
            case "double" -> number instanceof Double || Numbers.exactFloat64(number) != null;
            case "float" -> isFloat(number);
            default -> true;
        };
    }

    private static boolean isWhole(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal.stripTrailingZeros().scale() <= 0;
        }
        return !Double.isFinite(number.doubleValue()) || number.doubleValue() == Math.rint(number.doubleValue());
    }

    private static boolean isFloat(Number number) {
        try {
            Numbers.toFloat32(number);
            return true;
        } catch (ValueException e) {
            return false;
        }
    }

    @Nullable
    MappedField parent() {
        return parent;
    }

    String name() {
        return name;
    }

    /** Returns the number of fields, with those in objects. */
    int size() {
        return 1 + children.values().stream().mapToInt(MappedField::size).sum();
    }
}
