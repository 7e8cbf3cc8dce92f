package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbMirrorSinkTest extends MirrorSinkSuite {

    MariaDbMirrorSinkTest() {
        super(TestDatabase.MARIADB);
    }
}
