package dev.millrace.connector.jdbc;

class SqliteForeignKeyTest extends ForeignKeySuite {

    SqliteForeignKeyTest() {
        super(TestDatabase.SQLITE);
    }
}
