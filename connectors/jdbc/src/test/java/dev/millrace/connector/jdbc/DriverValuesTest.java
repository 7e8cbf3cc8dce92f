package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.plain;
import static dev.millrace.connector.jdbc.TestSink.record;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.h2.util.DateTimeUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values as they arrive in columns of each of H2's types. */
class DriverValuesTest {

    private static final Schema TEXT = Schema.STRING_SCHEMA;

    private final TestSink sink = TestSink.onH2("");
    private final Worker worker = Worker.tolerant();

    @AfterEach
    void stop() {
        sink.close();
    }

    /** What is in a column of the type after the sink has written the value; the reason when it was set aside. */
    private Object stored(String type, Schema schema, Object value, String... settings) {
        sink.database.execute("CREATE TABLE orders (v " + type + ")");
        sink.start(worker, settings)
                .put(List.of(schema == null ? plain(0, single(value)) : record(0, "v", schema, value)));
        return worker.reasons.isEmpty()
                ? sink.rows("SELECT CAST(v AS VARCHAR) FROM orders").get(0)
                : worker.reasons.get(0);
    }

    private static Map<String, Object> single(Object value) {
        Map<String, Object> fields = new HashMap<>();
        fields.put("v", value);
        return fields;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            CHAR(3)                  | abc                                  | abc
            VARCHAR                  | ä 😀                                 | ä 😀
            VARCHAR_IGNORECASE       | Ann                                  | Ann
            CLOB                     | long                                 | long
            BOOLEAN                  | true                                 | TRUE
            TINYINT                  | 7                                    | 7
            SMALLINT                 | 7                                    | 7
            INTEGER                  | 7                                    | 7
            BIGINT                   | 7                                    | 7
            NUMERIC(10,2)            | 2.50                                 | 2.50
            NUMERIC(10,2)            | 2.5000                               | 2.50
            DECFLOAT                 | 1.5                                  | 1.5
            REAL                     | 1.5                                  | 1.5
            DOUBLE PRECISION         | 1.5                                  | 1.5
            DATE                     | 2024-02-29                           | 2024-02-29
            TIME                     | 10:30:00                             | 10:30:00
            TIMESTAMP                | 2024-02-29 10:30:00                  | 2024-02-29 10:30:00
            TIMESTAMP WITH TIME ZONE | 2024-02-29 10:30:00                  | 2024-02-29 10:30:00+00
            INTERVAL DAY TO SECOND   | 1 02:03:04                           | INTERVAL '1 02:03:04' DAY TO SECOND
            ENUM('a','b')            | b                                    | b
            GEOMETRY                 | POINT (1 2)                          | POINT (1 2)
            JSON                     | {"a": [1, null]}                     | {"a":[1,null]}
            UUID                     | 3fa85f64-5717-4562-b3fc-2c963f66afa6 | 3fa85f64-5717-4562-b3fc-2c963f66afa6
            """)
    void takes_text_that_stands_for_a_value_of_the_type(String type, String text, String stored) {
        assertThat(stored(type, TEXT, text)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            UUID          | 3fa85f64-5717-4562-b3fc-2c963f66afa6 | 3fa85f64-5717-4562-b3fc-2c963f66afa6
            ENUM('a','b') | b                                    | b
            GEOMETRY      | POINT (1 2)                          | POINT (1 2)
            INTERVAL DAY  | 3                                    | INTERVAL '3' DAY
            JSON          | [1]                                  | [1]
            """)
    void takes_text_without_a_schema_for_types_that_connect_lacks(String type, String text, String stored) {
        assertThat(stored(type, null, text)).isEqualTo(stored);
    }

    @Test
    void takes_a_number_without_a_schema_for_decfloat() {
        assertThat(stored("DECFLOAT", null, 1.5)).isEqualTo("1.5");
    }

    @Test
    void takes_bytes() {
        assertThat(stored("VARBINARY", Schema.BYTES_SCHEMA, "abc".getBytes())).isEqualTo("abc");
    }

    @Test
    void takes_large_bytes() {
        sink.database.execute("CREATE TABLE orders (v BLOB)");
        sink.start(worker).put(List.of(record(0, "v", Schema.BYTES_SCHEMA, new byte[] {1, 2, 3})));
        assertThat(sink.rows("SELECT OCTET_LENGTH(v) FROM orders")).containsExactly(3L);
    }

    @Nested
    class Json_columns {

        @Test
        void take_maps_and_lists_without_a_schema() {
            assertThat(stored("JSON", null, Map.of("a", Arrays.asList(1, null, "x \"y\"\n", true, 1.5))))
                    .isEqualTo("{\"a\":[1,null,\"x \\\"y\\\"\\n\",true,1.5]}");
        }

        @Test
        void take_structs() {
            Schema schema = SchemaBuilder.struct()
                    .field("at", Timestamp.SCHEMA)
                    .field("tags", SchemaBuilder.array(TEXT).build())
                    .field("prices", SchemaBuilder.map(TEXT, Decimal.schema(2)).build())
                    .build();
            Struct value = new Struct(schema)
                    .put("at", new Date(0))
                    .put("tags", List.of("a", "b"))
                    .put("prices", Map.of("eur", new BigDecimal("1.50")));
            assertThat(stored("JSON", schema, value))
                    .isEqualTo("{\"at\":\"1970-01-01T00:00:00Z\",\"tags\":[\"a\",\"b\"],\"prices\":{\"eur\":1.50}}");
        }

        @Test
        void refuse_text_that_is_no_document() {
            assertThat(stored("JSON", TEXT, "{\"a\":"))
                    .isEqualTo(
                            "topic orders partition 0 offset 0: column 'V' of table PUBLIC.ORDERS: Value does not have the type of its column: \"V\" JSON");
        }
    }

    @Nested
    class Array_columns {

        @Test
        void take_lists() {
            assertThat(stored(
                            "INTEGER ARRAY",
                            SchemaBuilder.array(Schema.INT32_SCHEMA).build(),
                            List.of(1, 2)))
                    .isEqualTo("[1, 2]");
        }

        @Test
        void take_lists_without_a_schema() {
            assertThat(stored("VARCHAR ARRAY", null, List.of("a", "b"))).isEqualTo("[a, b]");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            VARCHAR | is a list, which a column of type CHARACTER VARYING can't hold
            INTEGER | is a list, which a column of type INTEGER can't hold
            UUID    | is a list, which a column of type UUID can't hold
            """)
    void refuses_a_list_for_other_columns(String type, String reason) {
        assertThat(stored(type, SchemaBuilder.array(TEXT).build(), List.of("a")))
                .isEqualTo("topic orders partition 0 offset 0: column 'V' of table PUBLIC.ORDERS " + reason);
    }

    @Nested
    class Numbers {

        @Test
        void in_text_are_refused_rather_than_rounded() {
            assertThat(stored("NUMERIC(10,2)", TEXT, "2.505"))
                    .isEqualTo(
                            "topic orders partition 0 offset 0: column 'V' of table PUBLIC.ORDERS has more than the 2 digits after the decimal point"
                                    + " that the column holds; round it before, or widen the column");
        }

        @Test
        void with_decimals_are_refused_rather_than_rounded() {
            assertThat(stored("NUMERIC(10,2)", Decimal.schema(3), new BigDecimal("2.505")))
                    .asString()
                    .contains("has more than the 2 digits");
        }

        @Test
        void with_binary_fractions_are_rounded_to_decimals() {
            assertThat(stored("NUMERIC(10,2)", Schema.FLOAT64_SCHEMA, 0.1 + 0.2))
                    .isEqualTo("0.30");
        }

        @Test
        void with_a_fraction_are_refused_for_whole_ones() {
            assertThat(stored("INTEGER", Schema.FLOAT64_SCHEMA, 1.5))
                    .isEqualTo("topic orders partition 0 offset 0: column 'V' of table PUBLIC.ORDERS has a fraction");
        }
    }

    /** In a zone of the machine that is neither UTC nor the database's. */
    @Nested
    class Moments {

        private final TimeZone zone = TimeZone.getDefault();

        Moments() {
            use(TimeZone.getTimeZone("America/New_York"));
        }

        @AfterEach
        void restore() {
            use(zone);
        }

        private static void use(TimeZone zone) {
            TimeZone.setDefault(zone);
            DateTimeUtils.resetCalendar();
        }

        @Test
        void are_the_same_instant_in_a_column_with_time_zone() {
            stored("TIMESTAMP WITH TIME ZONE", Timestamp.SCHEMA, new Date(0));
            assertThat(sink.rows("SELECT CAST(EXTRACT(EPOCH FROM v) AS BIGINT) FROM orders"))
                    .containsExactly(0L);
        }

        @Test
        void keep_the_hour_that_comes_twice_in_autumn_apart() {
            long secondHalfPastTwo = 1_729_992_600_000L; // 2024-10-27T01:30Z, 02:30 in Berlin for the second time.
            assertThat(stored(
                            "TIMESTAMP WITH TIME ZONE",
                            Timestamp.SCHEMA,
                            new Date(secondHalfPastTwo),
                            "db.timezone",
                            "Europe/Berlin"))
                    .isNotNull();
            assertThat(sink.rows("SELECT CAST(EXTRACT(EPOCH FROM v) AS BIGINT) FROM orders"))
                    .containsExactly(secondHalfPastTwo / 1000);
        }

        @Test
        void without_a_schema_are_the_same_instant_too() {
            stored("TIMESTAMP WITH TIME ZONE", null, 0L);
            assertThat(sink.rows("SELECT CAST(EXTRACT(EPOCH FROM v) AS BIGINT) FROM orders"))
                    .containsExactly(0L);
        }

        @Test
        void in_text_without_a_zone_are_of_the_database_s_zone() {
            stored("TIMESTAMP WITH TIME ZONE", TEXT, "1970-01-01 01:00:00", "db.timezone", "Europe/Berlin");
            assertThat(sink.rows("SELECT CAST(EXTRACT(EPOCH FROM v) AS BIGINT) FROM orders"))
                    .containsExactly(0L);
        }

        @Test
        void are_local_in_a_column_without_time_zone() {
            assertThat(stored("TIMESTAMP", Timestamp.SCHEMA, new Date(0), "db.timezone", "Europe/Berlin"))
                    .isEqualTo("1970-01-01 01:00:00");
        }

        @Test
        void leave_dates_as_they_are() {
            assertThat(stored("DATE", org.apache.kafka.connect.data.Date.SCHEMA, new Date(0)))
                    .isEqualTo("1970-01-01");
        }

        @Test
        void leave_times_of_day_as_they_are() {
            assertThat(stored("TIME WITH TIME ZONE", Time.SCHEMA, new Date(3_600_000L)))
                    .isEqualTo("01:00:00+00");
        }

        @Test
        void do_not_begin_today_when_there_is_only_a_time_of_day() {
            assertThat(stored("TIMESTAMP", Time.SCHEMA, new Date(3_600_000L)))
                    .asString()
                    .endsWith("column 'V' of table PUBLIC.ORDERS is a time of day without a date");
        }
    }
}
