package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NestedTest {

    private static SourceRecord apply(Object value, String path, String type, String setting, String text) {
        try (var nested = new Nested<SourceRecord>()) {
            nested.configure(Map.of(
                    "path",
                    path,
                    "transform.type",
                    "org.apache.kafka.connect.transforms." + type,
                    "transform." + setting,
                    text));
            return nested.apply(Orders.record(value));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Cast$Value | spec | count:float64 | Struct{sku=c,count=2.0}",
                "MaskField$Value | fields | sku | Struct{sku=,count=2}",
                "ReplaceField$Value | renames | sku:id | Struct{id=c,count=2}",
                "InsertField$Value | topic.field | from | Struct{sku=c,count=2,from=orders}",
                "ExtractField$Value | field | sku | c"
            })
    void changes_structs_and_items_and_gives_absent_ones_the_same_schema(
            String type, String setting, String text, String expected) {
        Struct full = Orders.order().put("gift", Orders.item("c", 2)).put("items", List.of(Orders.item("c", 2)));
        Struct empty = Orders.order().put("items", List.of());

        Map.of("gift", expected, "items", "[" + expected + "]").forEach((field, shown) -> {
            Struct changed =
                    (Struct) apply(full, "value." + field, type, setting, text).value();
            assertThat(changed.get(field)).hasToString(shown);
            assertThat(apply(empty, "value." + field, type, setting, text).valueSchema())
                    .isEqualTo(changed.schema());
        });
    }

    @Test
    void follows_a_path_through_lists_without_a_schema() {
        assertThat(apply(
                                Map.of("a.b", List.of(Map.of("n", "1"), Map.of())),
                                "value.`a.b`.n",
                                "Cast$Value",
                                "spec",
                                "int32")
                        .value())
                .isEqualTo(Map.of("a.b", List.of(Map.of("n", 1), Map.of())));
    }

    @Test
    void fails_on_unparsed_text_instead_of_leaving_it_unmasked() {
        assertThatThrownBy(() -> apply("{}", "value.card", "MaskField$Value", "fields", "number"))
                .hasMessageContaining("check the converter");
    }
}
