package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.value.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts the documents of an index to structs with a schema, or to maps without one. Immutable. */
public final class DocumentReader {

    /** Null for documents without a schema. */
    private final @Nullable ObjectReader reader;

    private final boolean addsMetadata;

    private DocumentReader(@Nullable ObjectReader reader, boolean addsMetadata) {
        this.reader = reader;
        this.addsMetadata = addsMetadata;
    }

    /** @param addsMetadata whether values have index, id and version as fields */
    public static DocumentReader schemaless(boolean addsMetadata) {
        return new DocumentReader(null, addsMetadata);
    }

    /**
     * Returns a reader for the documents of an index.
     *
     * @param name the name of the schema
     * @param mapping the index's mapping
     * @param arrays the paths of fields that have several values
     * @param widened the {@linkplain Findings#widened schemas} that fields need instead of those of their mapping
     * @param addsMetadata whether values have index, id and version as fields
     */
    public static DocumentReader of(
            String name, JsonNode mapping, Set<String> arrays, Map<String, Schema> widened, boolean addsMetadata) {
        return new DocumentReader(new Mapping(arrays, widened).document(name, mapping, addsMetadata), addsMetadata);
    }

    /** Returns null for documents without a schema. */
    public @Nullable Schema schema() {
        return reader == null ? null : reader.schema();
    }

    /**
     * Converts a document.
     *
     * @param findings receives what can't be converted; the value is incomplete then
     */
    public @Nullable Object read(Hit hit, Findings findings) {
        findings.begin(hit.id(), hit.ignored());
        if (reader == null) {
            Map<String, @Nullable Object> value = new LinkedHashMap<>();
            if (addsMetadata) {
                value.put("_index", hit.index());
                value.put("_id", hit.id());
                value.put("_version", hit.version());
            }
            hit.source()
                    .properties()
                    .forEach(field -> value.put(field.getKey(), plain(field.getKey(), field.getValue(), findings)));
            return value;
        }
        Struct value = reader.read(hit.source(), findings);
        if (value != null && addsMetadata) {
            value.put("_index", hit.index()).put("_id", hit.id()).put("_version", hit.version());
        }
        return value;
    }

    /** @param name the field of the document that has the value */
    private static @Nullable Object plain(String name, JsonNode value, Findings findings) {
        if (value.isObject()) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            value.properties().forEach(field -> fields.put(field.getKey(), plain(name, field.getValue(), findings)));
            return fields;
        }
        if (value.isArray()) {
            List<@Nullable Object> elements = new ArrayList<>(value.size());
            value.forEach(element -> elements.add(plain(name, element, findings)));
            return elements;
        }
        if (value.isNull()) {
            return null;
        }
        if (value.isBoolean()) {
            return value.booleanValue();
        }
        return value.isNumber() ? number(name, value, findings) : value.asText();
    }

    /** Converters take no decimal without a schema. */
    private static Object number(String name, JsonNode value, Findings findings) {
        if (value.isIntegralNumber() && value.canConvertToLong()) {
            return value.longValue();
        }
        Double number = Numbers.exactFloat64(value.numberValue());
        if (number != null) {
            return number;
        }
        findings.warn(
                name,
                Text.format(
                        "numbers that no int64 or float64 holds, which are read as text; set {output.format.value=schema} to read them as decimals"));
        return value.asText();
    }
}
