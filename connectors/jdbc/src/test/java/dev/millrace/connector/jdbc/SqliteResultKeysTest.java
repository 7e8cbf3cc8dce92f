package dev.millrace.connector.jdbc;

class SqliteResultKeysTest extends ResultKeysSuite {

    SqliteResultKeysTest() {
        super(TestDatabase.SQLITE);
    }
}
