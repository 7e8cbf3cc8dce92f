package dev.millrace.connector.jdbc;

class H2ForeignKeyTest extends ForeignKeySuite {

    H2ForeignKeyTest() {
        super(TestDatabase.H2);
    }
}
