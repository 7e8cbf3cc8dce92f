package dev.millrace.connector.jdbc;

import dev.millrace.testing.SampledSuite;
import org.junit.jupiter.api.Tag;

@Tag("long")
@SampledSuite(value = 4, always = "a_child_waits_for_its_parent_while_later_rows_go_on")
class MariaDbForeignKeyTest extends ForeignKeySuite {

    MariaDbForeignKeyTest() {
        super(TestDatabase.MARIADB);
    }
}
