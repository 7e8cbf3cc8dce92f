package dev.millrace.connector.jdbc;

import dev.millrace.testing.SampledSuite;
import org.junit.jupiter.api.Tag;

@Tag("long")
@SampledSuite(3)
class MariaDbResultKeysTest extends ResultKeysSuite {

    MariaDbResultKeysTest() {
        super(TestDatabase.MARIADB);
    }
}
