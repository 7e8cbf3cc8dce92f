package dev.millrace.rows.contract.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

class FieldSetterTest {

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("amount", Decimal.builder(2).optional().build())
            .build();

    private final FieldSetter[] setters = FieldSetter.of(ORDER.fields());
    private final Struct order = new Struct(ORDER);

    @Test
    void fills_a_struct_that_equals_an_ordinary_one() {
        setters[0].set(order, 7L);
        setters[1].set(order, new BigDecimal("1.50"));

        assertThat(order).isEqualTo(new Struct(ORDER).put("id", 7L).put("amount", new BigDecimal("1.50")));
    }

    @Test
    void names_the_field_of_a_value_of_another_type() {
        assertThatThrownBy(() -> setters[1].set(order, "1.50"))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("field: \"amount\"");
    }

    @Test
    void names_the_required_field_of_a_null() {
        assertThatThrownBy(() -> setters[0].set(order, null))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("field: \"id\"");
    }

    @Test
    void checks_a_value_after_others_that_fit() {
        setters[0].set(order, 7L);
        setters[0].set(order, 8L);

        assertThatThrownBy(() -> setters[0].set(order, 9)).isInstanceOf(DataException.class);
        assertThatThrownBy(() -> setters[0].set(order, null)).isInstanceOf(DataException.class);
        assertThat(order.get("id")).isEqualTo(8L);
    }

    @Test
    void checks_the_elements_of_each_list() {
        Schema schema = SchemaBuilder.struct()
                .field("ids", SchemaBuilder.array(Schema.INT64_SCHEMA).build())
                .build();
        FieldSetter ids = FieldSetter.of(schema.fields())[0];
        ids.set(new Struct(schema), List.of(7L));

        assertThatThrownBy(() -> ids.set(new Struct(schema), List.of("7"))).isInstanceOf(DataException.class);
    }

    /** Fails when a new release of Connect costs the quick way. */
    @Test
    void reaches_the_array_of_a_struct() {
        setters[0].setUnchecked(order, "unchecked");

        assertThat(order.get("id")).isEqualTo("unchecked");
    }
}
