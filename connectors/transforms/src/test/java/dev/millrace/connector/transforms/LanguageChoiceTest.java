package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Problem;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguageChoiceTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
            value.id = 1              ; false
            status == 'paid'          ; false
            name.startsWith('a')      ; false
            a > 1 && b > 1            ; false
            note = 'value.a == 1'     ; true
            net_value.amount > 1      ; true
            "value".a > 1 -- not ==   ; true
            """)
    void leaves_a_mistake_in_the_spelling_of_cel_to_cel(String text, boolean mayBeSql) {
        assertThat(LanguageChoice.mayBeSql(text)).isEqualTo(mayBeSql);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
            "Status" != 'paid' ; 1
            value > 100        ; 1
            topic != 'Status'  ; 0
            value.value > 100  ; 0
            """)
    void keeps_valid_cel_and_warns_if_it_looks_like_a_column(String text, int warnings) {
        Schema rows = SchemaBuilder.struct()
                .field("Status", Schema.STRING_SCHEMA)
                .field("value", Schema.INT32_SCHEMA)
                .build();

        LanguageChoice choice = LanguageChoice.of(text, true, () -> Expression.condition(text));

        assertThat(choice.sql()).isNull();
        assertThat(choice.check(new Table("orders", null, rows), "condition").values())
                .hasSize(warnings)
                .allMatch(Problem::isWarning);
    }
}
