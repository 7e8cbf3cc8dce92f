package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the records of batches with single ones. Each column has usual values and nulls, and each of its odd values in one row. */
@Tag("long")
class SourceBatchesTest extends SourceFixture {

    private static final int ROWS = 3_000;

    /** The type, the usual values, and the odd ones. */
    private static final String COLUMNS = """
        smallint; 0|-32768|32767; 1
        int; 0|-2147483648|2147483647; 1
        bigint; 7|-9223372036854775808|9223372036854775807; 1
        oid; 0|4294967295; 1
        numeric(12,2); 0|-0.01|9999999999.99; NaN
        numeric(30,0); 0|-999999999999999999; 1e25
        numeric(4,4); 0.0001|-0.9999; 0
        real; -0|NaN|1e-45; Infinity
        double precision; -0|0.1|-Infinity; 1e308
        boolean; t|f; t
        text; a||é😀?; a
        char(4); a|éé; a
        uuid; 0e37df36-f698-11e6-8dd4-cb9ced3df976; 00000000-0000-0000-0000-000000000000
        jsonb; {"a": 1.0}|null; []
        interval; 1 day|-1 month; 0
        point; (1,2); (0,0)
        bytea; a||é; a
        date; 1970-01-01|1582-10-10|9999-12-31; infinity|0001-01-01 BC
        time; 00:00|23:59:59.999; 24:00|00:00:00.000001
        timestamp; 0001-01-01|1969-12-31 23:59:59.5|2024-02-29 01:02:03.123; -infinity|2024-01-01 00:00:00.0001|2024-01-01 00:00:00.000001|0044-03-15 BC|12345-01-01
        timestamptz; 1970-01-01 00:00+05:30|2024-02-29 01:02:03.12Z; infinity|2024-01-01 00:00:00.00001Z|0044-03-15 00:00Z BC
        """;

    SourceBatchesTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mode=incrementing",
                "mode=incrementing numeric.mapping=best_fit timestamp.granularity=micros_iso_datetime_string",
                "mode=auto timestamp.granularity=exact_local db.timezone=Asia/Tokyo"
            })
    void batches_have_the_records_and_offsets_of_single_rows(String settings) {
        fillTable();
        source.set("batch.max.rows=10", "poll.interval.ms=-1").set(settings.split(" "));
        List<String> singles = readAll();

        source.offsets.clear();
        source.prefersBatches = true;

        assertThat(readAll()).hasSize(ROWS).containsExactlyElementsOf(singles);
        assertThat(source.batchedRows).isGreaterThan(ROWS / 2);
    }

    private void fillTable() {
        sql(
                "CREATE TABLE samples (id int PRIMARY KEY)",
                "INSERT INTO samples SELECT generate_series(1, " + ROWS + ")",
                "SELECT setseed(0.5)");
        int column = 0;
        int oddRow = 0;
        for (String line : COLUMNS.lines().toList()) {
            String[] parts = line.split("; ");
            String name = "c" + column++;
            sql(
                    "ALTER TABLE samples ADD " + name + " " + parts[0],
                    "UPDATE samples SET %s = (string_to_array('%s', '|'))[floor(4 * random())]::%s"
                            .formatted(name, parts[1], parts[0]));
            for (String odd : parts[2].split("\\|")) {
                oddRow += 97;
                sql("UPDATE samples SET %s = '%s' WHERE id = %d".formatted(name, odd, oddRow));
            }
        }
    }

    private List<String> readAll() {
        List<SourceRecord> records = source.start().readAll().stream()
                .filter(record -> record.topic() != null)
                .toList();
        // The last offset has the time of the reading.
        return IntStream.range(0, records.size())
                .mapToObj(at -> describe(records.get(at))
                        + (at + 1 < records.size()
                                ? new TreeMap<>(records.get(at).sourceOffset())
                                : ""))
                .toList();
    }

    private static String describe(SourceRecord record) {
        Struct row = (Struct) record.value();
        Object[] values = row.schema().fields().stream()
                .map(row::get)
                .map(value -> value instanceof Date time ? time.toInstant() : value)
                .toArray();
        return Arrays.deepToString(new Object[] {
            record.topic(),
            record.keySchema(),
            record.key(),
            record.headers(),
            row.schema().hashCode(),
            values
        });
    }
}
