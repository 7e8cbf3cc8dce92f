package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.storage.sink.row.Placeholders;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.connect.Widening;
import dev.millrace.rows.connect.WiderTypes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Chooses the columns for fields that no struct's schema describes as a whole. Columns are only added, and types only widen. */
final class LooseColumns {

    private static final int COLUMNS_MAX = 5000;
    private static final Schema JSON = TypeNames.optional("json");
    private static final JsonWriter DOCUMENTS = new JsonWriter(ValueText.COMPACT);

    private LooseColumns() {}

    /**
     * Returns a struct with the known columns and those of a record: the known one, if it has them all.
     *
     * @param keepsTypes whether earlier rows must stay valid
     * @param widens whether a column gets a type for its earlier values too, instead of the field's own
     */
    static Schema extend(Schema known, Map<String, SchemaAndValue> fields, boolean keepsTypes, boolean widens)
            throws ValueException {
        Map<String, Schema> changed = new LinkedHashMap<>();
        fields.forEach((name, field) -> {
            Schema before = known.field(name) == null ? null : known.field(name).schema();
            Schema needed = field.schema() == null ? WiderTypes.holding(before, field.value()) : field.schema();
            if (widens && before != null && field.schema() != null) {
                needed = WiderTypes.of(before, field.schema());
            }
            if (needed != null && !needed.equals(before) && (before == null || !keepsTypes)) {
                changed.put(name, needed);
            }
        });
        if (known.fields().isEmpty() && changed.isEmpty()) {
            fields.keySet().forEach(name -> changed.put(name, Schema.OPTIONAL_STRING_SCHEMA)); // A file needs a column.
        }
        return changed.isEmpty() ? known : with(known, changed);
    }

    private static Schema with(Schema known, Map<String, Schema> changed) throws ValueException {
        Map<String, Schema> all = new LinkedHashMap<>();
        known.fields().forEach(field -> all.put(field.name(), field.schema()));
        all.putAll(changed);
        if (all.size() > COLUMNS_MAX) {
            throw new ValueException(
                    "makes more than " + COLUMNS_MAX + " different fields; name those to write in fields");
        }
        SchemaBuilder struct = SchemaBuilder.struct();
        all.forEach(struct::field);
        return struct.build();
    }

    /** Converts a field exactly to the type of its column. */
    static @Nullable Object value(Field column, @Nullable SchemaAndValue field, boolean isWidened)
            throws ValueException {
        if (field == null || field.value() == null) {
            return null;
        }
        if (column.schema().equals(field.schema())) {
            return field.value();
        }
        try {
            Placeholders.requireNone(field.value());
            if (isWidened && field.schema() != null) {
                return Widening.of(field.schema(), column.schema()).apply(field.value());
            }
            return column.schema().equals(JSON)
                    ? DOCUMENTS.text(field.schema(), field.value())
                    : ConnectValues.toConnect(column.schema(), ConnectValues.toJava(field.schema(), field.value()));
        } catch (ValueException e) {
            throw e.in(column.name());
        }
    }
}
