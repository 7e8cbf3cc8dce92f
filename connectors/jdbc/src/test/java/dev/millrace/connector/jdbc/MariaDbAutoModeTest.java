package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbAutoModeTest extends AutoModeSuite {

    MariaDbAutoModeTest() {
        super(TestDatabase.MARIADB);
    }
}
