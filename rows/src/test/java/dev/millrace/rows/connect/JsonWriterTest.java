package dev.millrace.rows.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.JsonWriter.Option;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.api.Test;

class JsonWriterTest {

    private static final List<Object> SCALARS = List.of(
            1e10, new BigDecimal("1E+3"), Double.NaN, LocalTime.of(10, 15), Instant.EPOCH, new byte[] {0, -1}, true);

    @Test
    void scalars_have_the_form_of_their_text() throws ValueException {
        assertThat(new JsonWriter(ValueText.COMPACT).text(null, SCALARS))
                .isEqualTo("[1.0E10,1E+3,\"NaN\",\"10:15\",\"1970-01-01T00:00:00Z\",\"AP8=\",true]");
        assertThat(ValueText.plain(ZoneId.of("Europe/Berlin")).of(null, SCALARS))
                .isEqualTo("[10000000000,1000,\"NaN\",\"10:15:00\",\"1970-01-01T01:00:00+01:00\",\"AP8=\",true]");
    }

    @Test
    void a_time_without_a_zone_gets_none() throws ValueException {
        Schema time = ConnectTypes.builder(LogicalType.ISO_TIME).build();

        assertThat(ValueText.plain(ZoneId.of("UTC")).of(time, "10:15:30.5Z")).isEqualTo("10:15:30.5");
        assertThat(new JsonWriter(ValueText.COMPACT).text(time, "10:15:30Z")).isEqualTo("\"10:15:30\"");
    }

    @Test
    void a_float_has_its_shortest_text() throws ValueException {
        assertThat(ValueText.COMPACT.of(null, 2e23)).isEqualTo("2.0E23");
    }

    @Test
    void a_number_that_json_lacks_can_be_refused() {
        JsonWriter writer = new JsonWriter(ValueText.COMPACT, Option.FINITE_NUMBERS);

        assertThatThrownBy(() -> writer.text(null, Map.of("level", Double.NaN)))
                .hasMessageStartingWith("field level is NaN");
    }

    @Test
    void a_document_is_embedded_as_it_is_written() throws ValueException {
        Schema schema = ConnectTypes.builder(LogicalType.JSON).build();
        JsonWriter embedding = new JsonWriter(ValueText.COMPACT);

        assertThat(ValueText.COMPACT.of(SchemaBuilder.array(schema), List.of("8.5", "[1e5, \"a \\\" b\\\\\" ]")))
                .isEqualTo("[8.5,[1e5,\"a \\\" b\\\\\"]]");
        assertThat(new JsonWriter(ValueText.COMPACT, Option.QUOTED_DOCUMENTS).text(schema, "[1.50]"))
                .isEqualTo("\"[1.50]\"");
        assertThat(embedding.text(schema, "{\"a\":\n[1.50]}")).isEqualTo("{\"a\":[1.50]}");
        assertThatThrownBy(() -> embedding.text(schema, "1}, {")).isInstanceOf(ValueException.class);
    }

    @Test
    void keys_of_maps_are_text() throws ValueException {
        Schema schema = SchemaBuilder.map(ConnectTypes.builder(LogicalType.DATE), Schema.INT32_SCHEMA);

        assertThat(new JsonWriter(ValueText.COMPACT).text(schema, Map.of(0, 7))).isEqualTo("{\"1970-01-01\":7}");
    }

    @Test
    void a_short_list_of_huge_numbers_does_not_fill_the_memory() {
        List<BigDecimal> numbers = Collections.nCopies(100_000, new BigDecimal("1e131000"));

        assertThatThrownBy(() -> new JsonWriter(ValueText.plain(ZoneId.of("UTC"))).text(null, numbers))
                .hasMessageContaining("is too long for the memory");
    }
}
