package dev.millrace.connector.jdbc;

class H2AutoModeTest extends AutoModeSuite {

    H2AutoModeTest() {
        super(TestDatabase.H2);
    }
}
