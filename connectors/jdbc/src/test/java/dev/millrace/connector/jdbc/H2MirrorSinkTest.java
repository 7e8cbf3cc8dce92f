package dev.millrace.connector.jdbc;

class H2MirrorSinkTest extends MirrorSinkSuite {
    H2MirrorSinkTest() {
        super(TestDatabase.H2);
    }
}
