package dev.millrace.connector.jdbc.source.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirroredTableTest {

    /** With another text, each mirror would read all its tables again after an upgrade. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql | int4            | [id, INT32, 0, 0]
            postgresql | numeric         | [id, DECIMAL, 0, 18]
            postgresql | uuid            | [id, TEXT, 0, 0]
            postgresql | timestamptz     | [id, TIMESTAMP_WITH_ZONE, 0, 0]
            mysql      | MEDIUMINT       | [id, INT32, 0, 0]
            mysql      | INT UNSIGNED    | [id, INT64, 0, 0]
            mysql      | BIGINT UNSIGNED | [id, DECIMAL, 20, 0]
            mysql      | BINARY          | [id, BYTES, 0, 0]
            """)
    void a_key_has_the_text_whose_digest_offsets_store(String database, String type, String stored) {
        var key =
                new ResultColumn("id", Dialects.named(database).types().table().read(type, 0, 0), false);

        assertThat(MirroredTable.identityOf(key)).hasToString(stored);
    }
}
