package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class PostgresResultKeysTest extends ResultKeysSuite {

    PostgresResultKeysTest() {
        super(TestDatabase.POSTGRESQL);
    }
}
