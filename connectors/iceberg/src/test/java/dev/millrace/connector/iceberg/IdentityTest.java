package dev.millrace.connector.iceberg;

import static dev.millrace.connector.iceberg.FakeWorker.struct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.connect.verify.SinkTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables and columns stay what they are when names change or have other letters. */
class IdentityTest {

    @TempDir
    Path folder;

    private FakeWorker worker;

    @BeforeEach
    void start() {
        worker = FakeWorker.ofMirror(folder);
    }

    @AfterEach
    void stop() {
        worker.close();
    }

    private List<String> columns() {
        return worker.table().schema().columns().stream().map(NestedField::name).toList();
    }

    private void rename(String column, String name) {
        worker.table().updateSchema().renameColumn(column, name).commit();
    }

    private SinkRecord putInto(String table, int id, boolean hasHeader) {
        worker.put(id, table);
        SinkRecord sent = worker.topic.remove(worker.topic.size() - 1);
        SinkRecord routed = sent.newRecord(
                TableHeader.plain(table), 0, sent.keySchema(), sent.key(), sent.valueSchema(), sent.value(), null);
        if (hasHeader) {
            routed.headers().add(TableHeader.header(table, table));
        }
        worker.topic.add(routed);
        return routed;
    }

    @Test
    void tables_have_their_own_letters() {
        SinkRecord record = putInto("заказы", 1, true);
        putInto("bücher.neu", 2, true);
        worker.flush();
        assertThat(worker.lake().tableNames()).containsExactlyInAnyOrder("заказы", "bücher_neu");
        try (SinkTarget target = worker.target()) {
            assertThat(target.table(record)).isEqualTo("заказы");
        }
    }

    @Test
    void a_table_that_has_the_name_of_its_topic_keeps_it() {
        putInto("bücher", 1, false);
        worker.flush();
        worker.stop();
        putInto("bücher", 2, true);
        worker.flush();
        assertThat(worker.lake().tableNames()).containsExactly("b_cher");
        assertThat(worker.rows("b_cher")).hasSize(2);
    }

    @Test
    void updates_and_deletes_find_their_rows_after_another_engine_has_renamed_columns() {
        worker.put(1, "a");
        worker.put(2, "b");
        worker.flush();
        rename("id", "spare");
        rename("note", "id");
        rename("spare", "note");
        for (String note : List.of("c", "d")) {
            worker.put(1, note);
            worker.put(2, null);
            worker.flush();
            assertThat(worker.rows()).containsExactly("1 " + note);
            worker.stop();
        }
        assertThat(columns()).containsExactly("note", "id");
    }

    @Test
    void a_renamed_column_is_not_filled_by_two_fields() {
        worker.put(1, "a");
        worker.flush();
        rename("note", "remark");
        worker.send(struct("id", 1), struct("id", 1, "note", "a", "remark", "b"));
        assertThatThrownBy(worker::flush).hasMessageContainingAll("was renamed to", "remark");
    }

    @Test
    void a_source_may_follow_a_renaming_and_then_use_the_old_name() {
        worker.put(1, "a");
        worker.flush();
        rename("note", "remark");
        worker.send(struct("id", 2), struct("id", 2, "remark", "b"));
        worker.flush();
        worker.send(struct("id", 3), struct("id", 3, "remark", "c", "note", "new"));
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 a null", "2 b null", "3 c new");
    }

    @Test
    void a_mirror_with_a_new_name_does_not_double_its_rows() {
        worker.send(null, "a");
        worker.flush();
        worker.renewTopic();
        worker.settings.putAll(Map.of("iceberg.table", "orders", "iceberg.table.topics", "sales"));
        worker.topic.add(new SinkRecord("sales", 0, null, null, null, "b", 0));
        assertThatThrownBy(worker::flush).hasMessageContaining("has the rows of orders, which sales would double");
        assertThat(worker.rows()).containsExactly("a");
        worker.close();
        worker.settings.put("iceberg.existing.rows", "replace");
        worker.flush();
        assertThat(worker.rows()).containsExactly("b");
    }

    @Test
    void a_new_load_keeps_the_order_of_the_columns() {
        worker.settings.put("iceberg.partition", "note");
        for (int run = 0; run < 2; run++) {
            worker.renewTopic();
            worker.put(1, "a");
            worker.flush();
        }
        assertThat(columns()).containsExactly("id", "note");
    }

    @Test
    void a_column_may_have_the_usual_name_of_a_partition_field() {
        worker.settings.put("iceberg.partition", "bucket(2, id)");
        worker.put(1, "a");
        worker.flush();
        worker.send(struct("id", 2), struct("id", 2, "note", "b", "id_bucket", "x"));
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 a null", "2 b x");
    }

    @Test
    void the_version_hint_names_the_newest_metadata_also_after_maintenance() throws IOException {
        Path metadata = folder.resolve("warehouse/default/orders/metadata");
        for (int id = 0; id < 4; id++) {
            worker.put(id / 2, "note " + id);
            worker.nowMs += 86_400_000;
            worker.flush();
            assertThat(worker.table().operations().current().metadataFileLocation())
                    .endsWith("/" + Files.readString(metadata.resolve("version-hint.text")) + ".metadata.json");
        }
    }

    @Test
    void names_that_differ_in_a_sign_beyond_ascii_stay_apart() {
        putInto("sales €", 1, true);
        worker.flush();
        worker.stop();
        putInto("sales £", 1, true);
        worker.flush();
        assertThat(worker.lake().tableNames()).hasSize(2).allMatch(name -> name.matches("sales___\\p{XDigit}+"));
    }

    private void changeCatalog(String sql) throws SQLException {
        try (Connection catalog = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("warehouse/catalog.db"));
                Statement statement = catalog.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void each_successor_of_a_renamed_table_gets_a_folder_of_its_own() throws SQLException, IOException {
        worker.put(1, "a");
        worker.flush();
        Path hint = folder.resolve("warehouse/default/orders/metadata/version-hint.text");
        String first = Files.readString(hint);
        for (int number = 2; number <= 3; number++) {
            worker.stop();
            changeCatalog(
                    "UPDATE iceberg_tables SET table_name = 'old%d' WHERE table_name = 'orders'".formatted(number));
            try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
                worker.put(number, "b");
                worker.flush();
                assertThat(worker.table().location()).endsWith("/default/orders-" + number);
                assertThat(warnings.lines()).singleElement().asString().contains("old2", "orders-" + number);
            }
        }
        assertThat(hint).hasContent(first);
    }

    @Test
    void the_successor_of_a_dropped_table_gets_its_folder() throws SQLException {
        worker.put(1, "a");
        worker.flush();
        worker.stop();
        changeCatalog("DELETE FROM iceberg_tables");
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            worker.put(2, "b");
            worker.flush();
            assertThat(worker.table().location()).endsWith("/default/orders");
            assertThat(warnings.lines()).isEmpty();
        }
    }

    private void writeFirstTable() {
        worker.put(1, "a");
        worker.flush();
        worker.stop();
    }

    private void assertNextTableWarns(String ownFolder, String... words) {
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            worker.put(2, "b");
            worker.flush();
            assertThat(worker.table().location()).endsWith("/default/" + ownFolder);
            assertThat(warnings.lines()).singleElement().asString().contains(words);
        }
    }

    @Test
    void a_table_that_moves_to_another_namespace_keeps_its_folder_to_itself() throws SQLException {
        writeFirstTable();
        changeCatalog("UPDATE iceberg_tables SET table_namespace = 'archive.old'");
        assertNextTableWarns("orders-2", "archive.old.orders");
    }

    @Test
    void two_catalogs_in_one_warehouse_share_no_folder() {
        writeFirstTable();
        worker.settings.put("iceberg.catalog.url", "jdbc:sqlite:" + folder.resolve("other.db"));
        assertNextTableWarns("orders-2", "catalog.db");
    }

    @Test
    void a_table_that_is_unreadable_is_named_and_keeps_its_folder_to_itself() throws SQLException {
        writeFirstTable();
        changeCatalog(
                "UPDATE iceberg_tables SET table_name = 'broken', metadata_location = metadata_location || '.json'");
        assertNextTableWarns("orders-2", "default.broken", "can't be read");
    }

    @Test
    void no_table_is_created_while_the_store_of_another_is_unavailable() throws SQLException, IOException {
        writeFirstTable();
        changeCatalog("UPDATE iceberg_tables SET table_name = 'old', metadata_location = 's3://lake/v1.metadata.json'");
        HttpServer store = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        store.createContext("/", exchange -> {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        store.start();
        try {
            worker.settings.putAll(Map.of(
                    "store.url", "http://127.0.0.1:" + store.getAddress().getPort(),
                    "s3.region", "us-east-1",
                    "aws.access.key.id", "id",
                    "aws.secret.access.key", "secret"));
            assertThatThrownBy(
                            () -> worker.lake().create("orders", new Schema(), PartitionSpec.unpartitioned(), Map.of()))
                    .hasCauseInstanceOf(UnavailableException.class);
            assertThat(worker.lake().tableNames()).containsExactly("old");
        } finally {
            store.stop(0);
        }
    }

    @Test
    void a_folder_with_metadata_of_an_unknown_catalog_is_taken_with_a_warning() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("warehouse/default/orders/metadata"))
                .resolve("v1.metadata.json"));
        assertNextTableWarns("orders", "another catalog");
    }

    @Test
    void the_successor_of_a_renamed_table_gets_all_rows() throws SQLException {
        worker.put(1, "a");
        worker.put(2, "b");
        worker.flush();
        worker.stop();
        changeCatalog("UPDATE iceberg_tables SET table_name = 'archive'");
        worker.put(1, "c");
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 c", "2 b");
        assertThat(worker.rows("archive")).containsExactly("1 a", "2 b");
    }

    @Test
    void a_history_names_the_column_of_its_own_that_was_renamed() {
        worker.settings.put("history.enable", "true");
        worker.put(1, "a");
        worker.flush();
        rename("valid_from", "since");
        worker.put(1, "b");
        assertThatThrownBy(worker::flush).hasMessageContainingAll("valid_from", "since", "its former name");
    }

    /** Sends a row as another pipeline, whose topic has lost the signs of the table's name. */
    private void putAs(String sink, String table) {
        worker.renewTopic();
        worker.settings.put("name", sink);
        worker.settings.remove("iceberg.table.topics");
        putInto(table, sink.length(), !table.equals(TableHeader.plain(table)));
        worker.flush();
    }

    @ParameterizedTest
    @CsvSource({"a b, a-b", "a b, a_b", "a_b, a b"})
    void tables_that_differ_in_an_ascii_sign_share_no_target_unless_the_user_says_so(String first, String second) {
        putAs("one", first);
        assertThatThrownBy(() -> putAs("other", second))
                .hasMessageContaining("table a_b has the rows of '" + first + "', and those of '" + second + "'");
        assertThat(worker.rows("a_b")).containsExactly("3 " + first);

        worker.settings.put("iceberg.existing.rows", "keep");
        putAs("other", second);
        assertThat(worker.rows("a_b")).hasSize(2);
    }

    @Test
    void two_sinks_may_write_tables_of_one_name_to_one_target_with_a_warning() {
        putAs("one", "a b");
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            putAs("other", "a b");
            assertThat(warnings.lines()).singleElement().asString().contains("rows of the sink one");
        }
        assertThat(worker.rows("a_b")).hasSize(2);
    }

    @Test
    void a_key_that_differs_from_the_identifier_fields_gets_a_warning() {
        worker.put(1, "a");
        worker.flush();
        worker.close();
        worker.table()
                .updateSchema()
                .allowIncompatibleChanges()
                .requireColumn("note")
                .setIdentifierFields("note")
                .commit();
        worker.table().updateProperties().remove(Lake.CREATED).commit();
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            worker.put(2, "a");
            worker.flush();
            assertThat(warnings.lines()).singleElement().asString().contains("key [id]", "identifier fields");
        }
    }

    @Test
    void a_restored_topic_is_refused_also_when_it_has_grown_beyond_the_offsets_of_its_table() {
        worker.put(1, "a");
        worker.put(2, "lost");
        worker.flush();
        worker.close();
        worker.topic.remove(1);
        worker.committed = 1;
        worker.put(3, "new");
        SinkRecord sent = worker.topic.remove(1);
        long laterMs = worker.table().operations().current().lastUpdatedMillis() + 1;
        worker.topic.add(
                sent.newRecord("orders", 0, sent.keySchema(), sent.key(), sent.valueSchema(), sent.value(), laterMs));

        assertThatThrownBy(worker::flush).hasMessageContaining("as after a restore");
    }

    @Test
    void a_renamed_member_of_a_struct_stops_the_sink_until_it_has_its_name_again() {
        worker.put(1, struct("city", "Rome"));
        worker.flush();
        rename("note.city", "town");
        worker.put(2, struct("city", "Oslo"));
        assertThatThrownBy(worker::flush).hasMessageContainingAll("member note.town", "was named city");
        worker.close();
        assertThatThrownBy(worker::flush).hasMessageContaining("member note.town");

        worker.close();
        rename("note.town", "city");
        worker.flush();
        assertThat(worker.rows()).hasSize(2);
        assertThat(worker.table().schema().findType("note").asStructType().fields())
                .hasSize(1);
    }

    @Test
    void rows_that_lack_the_column_of_their_partition_get_one_warning() {
        worker.settings.put("iceberg.partition", "note");
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            worker.put(1, "a");
            worker.flush();
            assertThat(warnings.lines()).isEmpty();
            for (int id = 2; id < 4; id++) {
                worker.send(struct("id", id), struct("id", id, "remark", "b"));
                worker.flush();
            }
            assertThat(warnings.lines()).singleElement().asString().contains("column note", "null partition");

            worker.stop();
            worker.settings.put("iceberg.partition", "remark");
            worker.send(struct("id", 4), struct("id", 4, "remark", "c"));
            worker.flush();
            assertThat(warnings.lines()).hasSize(1);
        }
    }

    @Test
    void a_number_whose_truncation_overflows_is_a_bad_row() {
        worker.settings.put("iceberg.partition", "truncate(10000, note)");
        worker.tolerates = true;
        worker.put(1, Integer.MAX_VALUE);
        worker.put(2, Integer.MIN_VALUE);
        worker.flush();

        assertThat(worker.rows()).hasSize(1);
        assertThat(worker.refusals).singleElement().asString().contains("too low");
    }
}
