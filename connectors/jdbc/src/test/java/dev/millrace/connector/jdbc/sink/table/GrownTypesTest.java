package dev.millrace.connector.jdbc.sink.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrownTypesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC(7,2)     | SMALLINT     | true
            NUMERIC(6,2)     | SMALLINT     | false
            NUMERIC(5,-2)    | SMALLINT     | false
            NUMERIC(9,1)     | NUMERIC(5,2) | false
            NUMERIC(38,2)    | NUMERIC      | false
            NUMERIC          | REAL         | true
            DOUBLE PRECISION | INTEGER      | true
            DOUBLE PRECISION | BIGINT       | false
            TIMESTAMP(0)     | DATE         | true
            TIMESTAMP(3)     | TIMESTAMP(6) | false
            TIMESTAMPTZ(6)   | TIMESTAMP(3) | true
            TIMESTAMP(6)     | TIMESTAMPTZ  | false
            TIMESTAMP(6)     | TIME(3)      | false
            """)
    void a_type_holds_another_only_if_it_has_room_for_all_digits(String wide, String narrow, boolean holds) {
        Dialect dialect = Dialects.of("jdbc:postgresql:shop");
        SqlTypes types = dialect.types();

        assertThat(new GrownTypes(dialect).holds(types.existing(wide), types.existing(narrow)))
                .isEqualTo(holds);
    }
}
