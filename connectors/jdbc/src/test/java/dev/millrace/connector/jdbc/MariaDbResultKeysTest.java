package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbResultKeysTest extends ResultKeysSuite {

    MariaDbResultKeysTest() {
        super(TestDatabase.MARIADB);
    }
}
