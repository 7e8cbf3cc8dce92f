package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionFilterTest {

    private final ExpressionFilter<SourceRecord> filter = new ExpressionFilter<>();

    private boolean keeps(String condition, Object value) {
        filter.configure(Map.of("condition", condition));
        return filter.apply(Orders.record(value)) != null;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.id == 7 && key == 'k' && topic.startsWith('ord') && partition == null",
                "value.price > 19 && 20.5 > value.price && -value.price < 0",
                "value.price == 19.9 && 199 == value.price * 10 && value.price != 19",
                "value.price in [1, 19.9] && decimal('0.1') + decimal('0.2') == decimal('0.30')",
                "decimal(value.id) == 7",
                "decimal('0.10000000000000000001') != decimal('0.1')",
                "value.id * 0.5 == 3.5 && value.id > 6.5 && value.id + 1 == 8",
                "string(value.price) == '19.90' && string(value.id) == '7' && int(value.price) == 19",
                "value.at > timestamp('1970-01-02T00:00:00Z') && toMillis(timestamp) == 5",
                "base64.encode(value.raw) == '/wA='",
                "value.note == null && !has(value.other) && value.?other.orValue(1) == 1",
                "value.items.exists(item, item.count > 2) && 'id' in value",
                "headers.`trace-id` == 't' && headers['trace-id'].matches('^t$')"
            })
    void keeps_exactly_the_records_for_which_the_condition_holds(String condition) {
        assertThat(keeps(condition, Orders.order())).isTrue();
        assertThat(keeps("!(" + condition + ")", Orders.order())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "value.id >",
                "vaule.id > 1",
                "1 + 1",
                "topic > 1",
                "topic.matches('(')",
                "value.at > timestamp('today')",
                "value.getClass() != null",
                "java.lang.Math.PI > 3",
                "env('NAME') == ''"
            })
    void refuses_at_validation(String condition) {
        assertThat(filter.config()
                        .validate(Map.of("condition", condition))
                        .get(0)
                        .errorMessages())
                .singleElement()
                .asString()
                .startsWith("condition: '")
                .hasLineCount(1);
    }

    @Test
    void sees_no_properties_of_java_objects() {
        for (String path : List.of("value.schema", "value.price.class", "value.at.class", "value.missing")) {
            assertThatThrownBy(() -> keeps(path + " != null", Orders.order()))
                    .isInstanceOf(DataException.class)
                    .hasMessageContaining(path);
        }
    }

    @Test
    void refuses_an_expression_that_is_too_deep_for_the_stack() {
        assertThatThrownBy(() -> Expression.condition("&a [*a,".repeat(10_000)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void keeps_a_tombstone_unless_the_condition_decides_against_it() {
        assertThat(keeps("value.id > 1", null)).isTrue();
        assertThat(keeps("value != null && value.id > 1", null)).isFalse();
    }
}
