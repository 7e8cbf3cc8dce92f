package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SqliteForeignKeyTest extends ForeignKeySuite {

    SqliteForeignKeyTest() {
        super(TestDatabase.SQLITE);
    }

    @Test
    void a_former_row_stays_if_the_database_takes_a_new_key_for_its_own() {
        sink.database.execute("CREATE TABLE tag (id TEXT COLLATE NOCASE PRIMARY KEY, uses INT)");
        feed.worker.topicId = "first";
        feed.add("tag", "id", "a", "uses", 1).start(1, tracking()).drain().flush();
        feed.recreateTopics()
                .add("tag", "id", "A", "uses", 2)
                .start(1, tracking())
                .drain()
                .flush();

        removeFormerRows();

        assertThat(sink.texts("SELECT uses FROM tag")).containsExactly("2");
    }
}
