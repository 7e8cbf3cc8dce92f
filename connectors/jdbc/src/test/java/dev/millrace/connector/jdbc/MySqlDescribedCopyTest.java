package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlDescribedCopyTest extends MariaDbDescribedCopyTest {

    @Override
    String newDatabase() {
        return MySqlServer.newDatabase();
    }
}
