package dev.millrace.rows.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypeNamesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            decimal(2)         | DECIMAL         | 1.50
            decimal            | DECIMAL         | 1.23456
            time(6)            | TIME            | 10:00:00.000001
            timestamp(9)       | TIMESTAMP       | 2024-03-01T10:00:00.000000001Z
            local_timestamp(6) | LOCAL_TIMESTAMP | 2024-03-01T10:00:00.000001
            duration           | DURATION        | PT2H
            [[date]]           | ARRAY           | [["2024-03-01",null],null]
            """)
    void name_a_type_that_keeps_its_values(String name, ValueType type, String text) throws ValueException {
        Schema schema = TypeNames.builder(name).build();

        assertThat(ConnectTypes.valueType(schema)).isEqualTo(type);
        assertThat(ValueText.COMPACT.of(schema, ConnectValues.toConnect(schema, text)))
                .isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"money", "[]", "[int32", "decimal(999999999)", "timestamp(7)"})
    void refuse_other_names_with_the_known_ones(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypeNames.builder(name))
                .withMessageEndingWith(TypeNames.ALL);
    }
}
