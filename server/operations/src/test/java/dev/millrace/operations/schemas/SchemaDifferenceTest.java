package dev.millrace.operations.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaDifferenceTest {

    @Test
    void lists_added_removed_and_changed_fields_at_any_depth() {
        SchemaVersion first = version(1, """
                {"name": "id", "type": "int"}, {"name": "gone", "type": "string"},
                {"name": "items", "type": {"type": "array", "items": {"type": "record", "name": "Item", "fields": []}}}""");
        SchemaVersion second = version(2, """
                {"name": "id", "type": "long"},
                {"name": "items", "type": {"type": "array", "items": {"type": "record", "name": "Item", "fields": [
                  {"name": "Net_Price", "millrace.name": "Net Price", "default": null,
                   "type": ["null", {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}]}]}}}""");

        assertThat(SchemaDifference.of(first, second).fields())
                .containsExactly(
                        new SchemaDifference.FieldChange("id", "int", "long"),
                        new SchemaDifference.FieldChange("items.Net Price", null, "optional decimal(9, 2) = null"),
                        new SchemaDifference.FieldChange("gone", "string", null));
    }

    @Test
    void keeps_the_common_lines() {
        assertThat(SchemaDifference.lines(List.of("a", "b", "c", "d", "e"), List.of("a", "x", "c", "e")))
                .map(line -> line.mark() + line.text())
                .containsExactly(" a", "-b", "+x", " c", "-d", " e");
    }

    private static SchemaVersion version(int number, String fields) {
        JsonNode schema = SchemaText.parse("{\"type\": \"record\", \"name\": \"Order\", \"fields\": [" + fields + "]}");
        return new SchemaVersion(
                "s", number, number, "AVRO", SchemaText.indented(schema), List.of(), SchemaFields.of(schema));
    }
}
