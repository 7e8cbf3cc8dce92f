package dev.millrace.connector.jdbc;

class H2ResultKeysTest extends ResultKeysSuite {

    H2ResultKeysTest() {
        super(TestDatabase.H2);
    }
}
