package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class PostgresAutoModeTest extends AutoModeSuite {

    PostgresAutoModeTest() {
        super(TestDatabase.POSTGRESQL);
    }
}
