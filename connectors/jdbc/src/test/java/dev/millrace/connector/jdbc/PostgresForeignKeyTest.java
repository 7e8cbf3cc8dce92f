package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresForeignKeyTest extends ForeignKeySuite {

    PostgresForeignKeyTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void keys_of_partitions_count_for_their_tables() {
        sink.database.execute("CREATE TABLE rental (id INT, shop TEXT, PRIMARY KEY (id, shop)) PARTITION BY HASH (id)");
        sink.database.execute("CREATE TABLE rental0 PARTITION OF rental FOR VALUES WITH (MODULUS 2, REMAINDER 0)");
        sink.database.execute("CREATE TABLE rental1 PARTITION OF rental FOR VALUES WITH (MODULUS 2, REMAINDER 1)");
        sink.database.execute(
                "CREATE TABLE payment (id INT PRIMARY KEY, shop TEXT, rental INT) PARTITION BY RANGE (id)");
        sink.database.execute("CREATE TABLE payment0 PARTITION OF payment DEFAULT");
        sink.database.execute("ALTER TABLE payment0 ADD FOREIGN KEY (rental, shop) REFERENCES rental (id, shop)");
        feed.add("payment", "id", 1, "shop", "a", "rental", 5).add("payment", "id", 2, "shop", "b", "rental", 5);
        feed.add("rental", "id", 5, "shop", "a");

        feed.start(1, sink.settings()).drain();

        assertThat(sink.texts("SELECT id FROM payment")).containsExactly("1");
        assertThat(feed.worker.reasons)
                .singleElement()
                .asString()
                .contains("column 'rental', 'shop' of table public.payment has a foreign key to a row that table"
                        + " public.rental lacks");
    }
}
