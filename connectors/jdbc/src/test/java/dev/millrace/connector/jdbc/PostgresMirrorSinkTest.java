package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class PostgresMirrorSinkTest extends MirrorSinkSuite {

    PostgresMirrorSinkTest() {
        super(TestDatabase.POSTGRESQL);
    }
}
