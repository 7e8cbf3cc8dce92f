package dev.millrace.examples;

import java.util.List;
import java.util.Random;
import org.jdbi.v3.core.Handle;

/** Moves money between two tables, and keeps its sum. Each transaction stays open for a step, so that others commit within it. */
final class Transfers {

    static final List<String> TABLES = List.of("checking", "savings");
    static final String SUM =
            "SELECT coalesce(sum(balance), 0) FROM (SELECT balance FROM checking UNION ALL SELECT balance FROM savings) a";
    static final int ACCOUNTS = 1_000;
    static final long TOTAL = 2 * ACCOUNTS * 100;

    private final Random random;
    private int amount;

    Transfers(long seed) {
        random = new Random(seed);
    }

    static void create(Handle source) {
        for (String table : TABLES) {
            source.execute("CREATE TABLE " + table + " (id int PRIMARY KEY, balance bigint NOT NULL)");
            source.execute("INSERT INTO " + table + " SELECT id, 100 FROM archive WHERE id <= " + ACCOUNTS);
        }
    }

    void step(Handle source) {
        if (source.isInTransaction()) {
            end(source);
        }
        source.begin();
        boolean bulk = random.nextInt(100) == 0;
        int each = 1 + random.nextInt(50);
        amount = each * source.execute("UPDATE checking SET balance = balance - " + each + (bulk ? "" : oneAccount()));
    }

    private void end(Handle source) {
        if (random.nextInt(5) == 0) {
            source.savepoint("mistake").execute("DELETE FROM savings" + oneAccount());
            source.rollbackToSavepoint("mistake");
        }
        if (random.nextInt(5) == 0) {
            source.execute("UPDATE savings SET id = -id" + oneAccount());
        }
        if (random.nextInt(10) == 0) {
            source.rollback();
        } else {
            source.execute("UPDATE savings SET balance = balance + " + amount + oneAccount());
            source.commit();
        }
    }

    private String oneAccount() {
        return " WHERE id IN (%1$d, -%1$d)".formatted(1 + random.nextInt(ACCOUNTS));
    }
}
