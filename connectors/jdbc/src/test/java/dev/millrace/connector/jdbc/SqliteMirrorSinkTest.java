package dev.millrace.connector.jdbc;

class SqliteMirrorSinkTest extends MirrorSinkSuite {

    SqliteMirrorSinkTest() {
        super(TestDatabase.SQLITE);
    }
}
