package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlAutoModeTest extends MariaDbAutoModeTest {

    @Override
    String newDatabase() {
        return MySqlServer.newDatabase();
    }
}
