package dev.millrace.connector.jdbc;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

@Tag("long")
class DuckDbSuitesTest {
    @Nested
    class Sinks extends SinkSuite {
        Sinks() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    class Sources extends SourceSuite {
        Sources() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    class AutoMode extends AutoModeSuite {
        AutoMode() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    class Mirrors extends MirrorSinkSuite {
        Mirrors() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    class Copies extends DescribedCopySuite {
        Copies() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    class ResultKeys extends ResultKeysSuite {
        ResultKeys() {
            super(TestDatabase.DUCKDB);
        }
    }

    @Nested
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    class QueryResults extends QueryResultsSuite {
        QueryResults() {
            super(TestDatabase.DUCKDB.newDatabase());
        }
    }

    @Nested
    class TargetWithKey extends JdbcTargetTest.OnDatabase {
        TargetWithKey() {
            super(TestDatabase.DUCKDB, true);
        }
    }

    @Nested
    class TargetWithoutKey extends JdbcTargetTest.OnDatabase {
        TargetWithoutKey() {
            super(TestDatabase.DUCKDB, false);
        }
    }
}
