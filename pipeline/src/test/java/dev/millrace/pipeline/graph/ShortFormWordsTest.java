package dev.millrace.pipeline.graph;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SINK   | set errors.tolerance=all and errors.deadletterqueue.topic.name to go on | set errors: {tolerance: all} to go on
            SINK   | reset its offsets (DELETE /connectors/p-db/offsets) | reset its offsets (millrace offsets reset p-db)
            SOURCE | pk.fields: table t has no column a                  | key: table t has no column a
            SOURCE | restore cursor.column.name or start again           | restore cursor: or start again
            SOURCE | table my.pk.fields is empty                         | table my.pk.fields is empty
            SINK   | set pk.fields                                       | set pk.fields
            """)
    void names_keys_and_commands(Account.Kind kind, String message, String worded) {
        assertThat(ShortFormWords.of(kind, message)).isEqualTo(worded);
    }
}
