package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.SampledSuite;
import java.math.BigDecimal;
import java.util.List;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@Tag("long")
class DuckDbSuitesTest {
    @Nested
    class Sinks extends SinkSuite {
        Sinks() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    class Sources extends SourceSuite {
        Sources() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @SampledSuite(5)
    class AutoMode extends AutoModeSuite {
        AutoMode() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @SampledSuite(8)
    class Mirrors extends MirrorSinkSuite {
        Mirrors() {
            super(TestDatabase.DUCKDB);
        }

        @Test
        void changes_find_their_rows_after_a_column_of_decimals_has_become_text() throws ValueException {
            for (String number : List.of("0", "100", "2.50", "7.0")) {
                change(number, false);
            }
            write();

            for (String number : List.of("0.33333333333333333333", "0", "100", "2.50")) {
                change(number, false);
            }
            change("7.0", true);
            write();

            assertThat(rows("select id from t")).containsExactlyInAnyOrder("0", "100", "2.5", "0.33333333333333333333");
        }

        private void change(String number, boolean deletes) throws ValueException {
            Schema decimal =
                    ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
            Schema schema = SchemaBuilder.struct().field("id", decimal).build();
            Struct row = new Struct(schema).put("id", ConnectValues.toConnect(decimal, new BigDecimal(number)));
            copy.add("t", schema, row, deletes ? null : schema, deletes ? null : row, new ConnectHeaders());
        }
    }

    @Nested
    @SampledSuite(
            value = 6,
            always = {
                "a_copy_has_the_defaults_keys_indexes_and_sequences_of_its_source",
                "a_column_grows_from_int_to_bigint_to_decimals_to_text_and_keeps_its_values"
            })
    class Copies extends DescribedCopySuite {
        Copies() {
            super(TestDatabase.DUCKDB);
        }

        @Test
        void a_list_of_decimals_becomes_one_of_texts_for_an_element_that_it_cannot_hold() {
            Schema list = SchemaBuilder.array(Decimal.schema(18)).build();
            List<BigDecimal> numbers = List.of(new BigDecimal("2.5").setScale(18), BigDecimal.TEN.setScale(18));
            copy.add("t", 1, list, numbers).write();

            copy.add("t", 2, Schema.STRING_SCHEMA, "{0.33333333333333333333,NULL,NaN}")
                    .add("t", 3, list, numbers)
                    .write();

            assertThat(rows("select v::text from t order by id"))
                    .containsExactly("[2.5, 10]", "[0.33333333333333333333, NULL, NaN]", "[2.5, 10]");
            assertThat(copy.warnings.lines()).singleElement().asString().contains("is text from here on");
        }

        @Test
        void another_database_gets_the_defaults_of_booleans() {
            try (var toH2 = new Copy(TestDatabase.DUCKDB.newDatabase(), TestDatabase.H2.newDatabase())) {
                toH2.from.execute("create table T (A boolean default true, B boolean default false)");
                toH2.run();

                toH2.to.execute("insert into T default values");
                assertThat(Copy.texts(toH2.to, "select * from T")).containsExactly("TRUE FALSE");
            }
        }
    }

    @Nested
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    class ResultKeys extends ResultKeysSuite {
        ResultKeys() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    class QueryResults extends QueryResultsSuite {
        QueryResults() {
            super(TestDatabase.DUCKDB.newDatabase());
        }
    }

    @Nested
    class TargetWithKey extends JdbcTargetTest.OnDatabase {
        TargetWithKey() {
            super(TestDatabase.DUCKDB, true);
        }
    }

    @Nested
    class TargetWithoutKey extends JdbcTargetTest.OnDatabase {
        TargetWithoutKey() {
            super(TestDatabase.DUCKDB, false);
        }
    }
}
