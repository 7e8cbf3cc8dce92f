package dev.millrace.connector.jdbc;

class SqliteAutoModeTest extends AutoModeSuite {

    SqliteAutoModeTest() {
        super(TestDatabase.SQLITE);
    }
}
