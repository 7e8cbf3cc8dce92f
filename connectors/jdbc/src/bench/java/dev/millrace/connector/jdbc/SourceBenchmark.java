package dev.millrace.connector.jdbc;

import java.util.Arrays;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rows per second of the source from a table with narrow rows, by its primary key and as a query without one. */
@Tag("bench")
class SourceBenchmark {

    private static final int DOUBLINGS = 17;
    private static final int ROUNDS = 9;

    @ParameterizedTest
    @EnumSource(TestDatabase.class)
    void reads_narrow_rows(TestDatabase kind) {
        String url = kind.newDatabase();
        try (Handle database = SourceFixture.session(kind, url)) {
            database.execute(
                    SourceFixture.translate(
                            kind,
                            "create table orders (id bigint primary key, customer varchar(99), note LONGTEXT, price decimal(9, 2), changed MOMENT)"));
            database.execute(
                    "insert into orders values (0, 'Ann Example', 'Ring twice', 19.99, '2024-03-01 10:00:00')");
            for (int i = 0; i < DOUBLINGS; i++) {
                database.execute(
                        "insert into orders select id + ?, customer, note, price, changed from orders", 1 << i);
            }
            System.out.printf(
                    "%s: table %,.0f rows/s, query %,.0f rows/s%n",
                    kind,
                    medianRowsPerSecond(url, "table.whitelist=orders"),
                    medianRowsPerSecond(url, "query=select * from orders"));
        }
    }

    private static double medianRowsPerSecond(String url, String input) {
        double[] rates = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            try (TestSource source = new TestSource(url, "mode=bulk", "poll.interval.ms=-1", "topic.prefix=a", input)) {
                long startNs = System.nanoTime();
                source.start();
                int rows = 0;
                while (rows < 1 << DOUBLINGS) {
                    rows += source.read(1).size();
                }
                rates[round] = rows * 1e9 / (double) (System.nanoTime() - startNs);
            }
        }
        Arrays.sort(rates);
        return rates[ROUNDS / 2];
    }
}
