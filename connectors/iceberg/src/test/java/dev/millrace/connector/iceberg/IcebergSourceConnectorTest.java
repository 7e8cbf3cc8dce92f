package dev.millrace.connector.iceberg;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.contract.SettingsTable;
import dev.millrace.connector.contract.SourceConnectorContract;
import dev.millrace.connector.iceberg.config.CatalogSettings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.contract.SourceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Table;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.types.Types;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IcebergSourceConnectorTest extends SourceConnectorContract {

    @TempDir
    Path folder;

    private FakeWorker sink;
    private final Map<Object, Object> offsets = new HashMap<>();
    private int largestBatch;

    @BeforeEach
    void start() {
        sink = new FakeWorker(folder);
    }

    @AfterEach
    void stop() {
        sink.close();
    }

    @Override
    protected SourceConnector connector() {
        return new IcebergSourceConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of("iceberg.warehouse", sink.settings.get("iceberg.warehouse"), "poll.interval.ms", "20");
    }

    @Override
    protected Connection connection() {
        return null;
    }

    @Override
    protected void produce(int first, int count) {
        IntStream.range(first, first + count).forEach(id -> sink.put(id, "a"));
        sink.flush();
    }

    @Override
    protected int number(SourceRecord record) {
        return ((Struct) record.value()).getInt32("id");
    }

    /** Runs a task to its end, from the offsets of the last call. */
    private List<SourceRecord> run(String... pairs) throws InterruptedException {
        Map<String, String> settings = new FakeWorker(folder, pairs).settings;
        var task = new IcebergSourceTask();
        task.initialize(new SourceTaskContext() {
            @Override
            public Map<String, String> configs() {
                return settings;
            }

            @Override
            public OffsetStorageReader offsetStorageReader() {
                return new StoredOffsets(Map.copyOf(offsets));
            }

            @Override
            public PluginMetrics pluginMetrics() {
                return null;
            }
        });
        List<SourceRecord> records = new ArrayList<>();
        try {
            task.start(settings);
            while (!task.isCaughtUp()) {
                int before = records.size();
                for (SourceEvent event : task.read()) {
                    if (event instanceof SourceEvent.Offset end) {
                        offsets.put(end.partition(), end.value());
                    } else {
                        records.addAll(((SourceEvent.Rows) event).records());
                    }
                }
                largestBatch = Math.max(largestBatch, records.size() - before);
            }
        } finally {
            task.stop();
        }
        return records;
    }

    @Test
    void the_manual_has_its_settings() throws IOException {
        SettingsTable.assertUpToDate(
                Path.of("../../docs/connectors/iceberg-source.md"),
                SettingsTable.without(CatalogSettings.definition(), connector().config()));
    }

    @Test
    void leaves_out_deleted_rows_and_takes_the_identifier_fields_as_the_key() throws Exception {
        sink.settings.put("iceberg.maintenance.enabled", "false");
        produce(0, 3);
        sink.put(0, "b");
        sink.put(1, null);
        sink.flush();

        assertThat(run())
                .extracting(record -> record.key() + " " + ((Struct) record.value()).get("note"))
                .containsExactly("Struct{id=2} a", "Struct{id=0} b");
    }

    @Test
    void leaves_out_the_rows_of_each_deletion_vector_in_a_shared_file() throws Exception {
        sink.settings.put("iceberg.maintenance.enabled", "false");
        produce(0, 3);
        produce(3, 3);
        Table table = sink.table();
        table.updateProperties().set("format-version", "3").commit();
        var vectors = new BaseDVFileWriter(
                OutputFileFactory.builderFor(table, 0, 0)
                        .format(FileFormat.PUFFIN)
                        .build(),
                path -> null);
        try (vectors;
                var tasks = table.newScan().planFiles()) {
            tasks.forEach(task ->
                    vectors.delete(task.file().location(), task.file().dataSequenceNumber(), table.spec(), null));
        }
        RowDelta delta = table.newRowDelta();
        vectors.result().deleteFiles().forEach(delta::addDeletes);
        delta.commit();

        assertThat(run()).extracting(this::number).containsExactly(0, 2, 3, 4);
    }

    @Test
    void a_copy_has_the_same_types_and_values() throws Exception {
        sink.tolerates = true;
        SampleRows.flat(11_000)
                .forEach(row ->
                        sink.send(null, FakeWorker.struct("row", row, "list", List.of(1, 2), "map", Map.of("a", 1L))));
        sink.flush();
        try (var copy = new FakeWorker(folder.resolve("copy"))) {
            run().forEach(record -> copy.send(null, record.value()));
            copy.flush();

            assertThat(copy.table().schema().asStruct())
                    .isEqualTo(sink.table().schema().asStruct());
            assertThat(copy.rows()).hasSizeGreaterThan(9_000).isEqualTo(sink.rows());
        }
    }

    @Test
    void long_values_come_in_small_batches_however_well_they_compress() throws Exception {
        var value = FakeWorker.struct("notes", List.of("x".repeat(100_000)));
        IntStream.range(0, 50).forEach(row -> sink.send(null, value));
        sink.flush();

        assertThat(run()).hasSize(50);
        assertThat(largestBatch).isLessThan(20);
    }

    @Test
    void names_a_compression_of_manifests_that_it_lacks() throws Exception {
        produce(0, 1);
        // Avro's header has the codec's name behind twice its length.
        replaceIn(sink.table().currentSnapshot().manifestListLocation(), "\016deflate", "\012bzip2");

        assertThatThrownBy(this::run).hasMessageStartingWith("a table's manifests are compressed with bzip2");
    }

    @Test
    void a_further_run_reads_appended_rows_and_refuses_changed_ones() throws Exception {
        produce(0, 2);
        run();
        produce(2, 1);
        sink.table().newDelete().commit();
        assertThat(run()).extracting(this::number).containsExactly(2);
        assertThat(run()).isEmpty();

        sink.put(0, null);
        sink.flush();
        assertThatThrownBy(this::run).hasMessageContainingAll("orders", "changed or deleted");
    }

    @Test
    void goes_on_after_an_expiry_without_links_only_if_it_has_read_the_expired_snapshots() throws Exception {
        sink.settings.putAll(Map.of(
                "iceberg.maintenance.enabled",
                "false",
                "iceberg.table.property.commit.manifest-merge.enabled",
                "false"));
        produce(0, 1);
        run();
        produce(1, 1);
        expireAsPyIceberg();
        assertThat(run()).extracting(this::number).containsExactly(1);

        produce(2, 1);
        produce(3, 1);
        expireAsPyIceberg();
        assertThatThrownBy(this::run).hasMessageContaining("have expired");
    }

    private void expireAsPyIceberg() throws IOException {
        sink.table().expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        replaceIn(sink.table().operations().current().metadataFileLocation(), "\"parent-snapshot-id\":\\d+,", "");
    }

    private static void replaceIn(String url, String pattern, String replacement) throws IOException {
        Path file = Path.of(url.replace("file:", ""));
        String changed = Files.readString(file, ISO_8859_1).replaceAll(pattern, replacement);
        assertThat(file).content(ISO_8859_1).isNotEqualTo(changed);
        Files.writeString(file, changed, ISO_8859_1);
    }

    @Test
    void refuses_to_go_on_after_a_rollback() throws Exception {
        produce(0, 1);
        long first = sink.table().currentSnapshot().snapshotId();
        produce(1, 1);
        run();
        sink.table().manageSnapshots().rollbackTo(first).commit();

        assertThatThrownBy(this::run).hasMessageContaining("rolled back");
    }

    @Test
    void an_empty_table_sends_its_columns() throws Exception {
        produce(0, 1);
        sink.put(0, null);
        sink.flush();

        assertThat(run("table.definitions", "true")).singleElement().matches(TableDescription::isAllOf);
    }

    @Test
    void names_a_missing_table_or_column_and_creates_no_catalog() {
        assertThatThrownBy(this::run).hasMessageContaining("there is no catalog");
        assertThatThrownBy(() -> run("iceberg.catalog.url", "jdbc:sqlite:" + folder.resolve("typo.db")))
                .hasMessageContaining("typo.db");
        assertThat(folder).isEmptyDirectory();

        produce(0, 1);
        assertThatThrownBy(() -> run("iceberg.tables", "order")).hasMessageContaining("no table order;");
        assertThatThrownBy(() -> run("key.fields", "di")).hasMessageContaining("no column di");
    }

    @Test
    void warns_of_a_column_that_is_another_one_since_the_last_reading() throws Exception {
        sink.settings.put("iceberg.maintenance.enabled", "false");
        produce(0, 1);
        run();
        sink.table().updateSchema().deleteColumn("note").commit();
        produce(1, 1);
        try (var warnings = new LoggedWarnings(IcebergSourceConnector.class)) {
            assertThat(run()).hasSize(1);
            assertThat(warnings.lines()).singleElement().asString().contains("note", "was dropped and added again");
        }
    }

    @Test
    void warns_of_a_new_default_that_earlier_rows_lack() throws Exception {
        produce(0, 1);
        run();
        sink.table().updateProperties().set("format-version", "3").commit();
        sink.table()
                .updateSchema()
                .addColumn("state", Types.StringType.get(), Literal.of("new"))
                .commit();
        sink.table().newAppend().commit();
        try (var warnings = new LoggedWarnings(IcebergSourceConnector.class)) {
            run();
            assertThat(warnings.lines()).singleElement().asString().contains("state", "has a default");
        }
    }

    @Test
    void warns_of_rows_with_the_same_key() throws Exception {
        produce(0, 2);
        sink.put(1, "a");
        sink.flush();
        try (var warnings = new LoggedWarnings(IcebergSourceConnector.class)) {
            assertThat(run()).hasSize(2);
            offsets.clear();
            assertThat(run("key.fields", "note")).hasSize(2);
            assertThat(warnings.lines()).singleElement().asString().contains("orders", "the same key", "note");
        }
    }

    private void fill(String table) {
        try (var writer = new FakeWorker(folder, "iceberg.table", table, "iceberg.existing.rows", "keep")) {
            writer.topicId = UUID.randomUUID().toString();
            writer.send(null, FakeWorker.struct("from", table));
            writer.flush();
        }
    }

    /** Returns the topic of each record, and the table that a sink takes it for. */
    private static List<String> targets(List<? extends ConnectRecord<?>> records) {
        return records.stream()
                .map(record -> record.topic() + " " + TableHeader.of(record))
                .toList();
    }

    private static String hashed(String table) {
        return "______" + TableHeader.hashSuffix(table) + " " + table;
    }

    @Test
    void tables_whose_topics_would_be_equal_get_hashes_and_send_their_names() throws Exception {
        fill("заказы");
        fill("товары");

        assertThat(targets(run("iceberg.tables", "заказы,товары"))).containsExactly(hashed("заказы"), hashed("товары"));
    }

    @Test
    void a_table_keeps_its_topic_when_a_namesake_comes_and_is_described_with_it() throws Exception {
        fill("товары");
        run();
        fill("товары");
        fill("заказы");

        assertThat(targets(run())).containsExactly(hashed("заказы"), "______ товары");
        assertThat(targets(new IcebergSourceConnector()
                        .describe(settings(), new StoredOffsets(offsets)).stream()
                                .map(table -> table.record())
                                .toList()))
                .containsExactly(hashed("заказы"), "______ товары");
    }

    @Test
    void a_table_that_an_earlier_release_has_read_keeps_its_topic_without_a_header() throws Exception {
        fill("товары");
        run();
        offsets.remove(Mirror.claimPartition("______"));
        fill("заказы");

        for (int round = 0; round < 2; round++) {
            fill("заказы");
            fill("товары");
            assertThat(targets(run())).containsOnly(hashed("заказы"), "______ null");
        }
    }

    @Test
    void refuses_namesakes_that_their_readers_would_miss_or_mix() throws Exception {
        fill("товары");
        run();
        fill("заказы");
        assertThatThrownBy(() -> run("iceberg.tables", "заказы")).hasMessageContaining("заказы would share the topic");

        fill("Товары");
        assertThatThrownBy(this::run).hasMessageContaining("Товары would share the topic");
    }
}
