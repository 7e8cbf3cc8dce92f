package dev.millrace.connector.jdbc;

import dev.millrace.testing.SampledSuite;
import org.junit.jupiter.api.Tag;

@Tag("long")
@SampledSuite(
        value = 5,
        always = {
            "a_copy_has_the_defaults_keys_indexes_and_sequences_of_its_source",
            "a_column_grows_from_int_to_bigint_to_decimals_to_text_and_keeps_its_values",
            "json_that_its_source_stores_as_text_keeps_that_text"
        })
class MySqlDescribedCopyTest extends MariaDbDescribedCopyTest {

    @Override
    String newDatabase() {
        return MySqlServer.newDatabase();
    }
}
