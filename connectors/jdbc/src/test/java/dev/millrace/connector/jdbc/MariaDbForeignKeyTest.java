package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbForeignKeyTest extends ForeignKeySuite {

    MariaDbForeignKeyTest() {
        super(TestDatabase.MARIADB);
    }
}
