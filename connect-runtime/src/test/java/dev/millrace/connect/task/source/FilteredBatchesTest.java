package dev.millrace.connect.task.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableTransform;
import dev.millrace.rows.contract.batch.BatchConverter;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.producer.RecordBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.StringConverter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A source with a filter sends the rest of each batch as one block. */
class FilteredBatchesTest {

    private final SourceHarness harness = new SourceHarness(true);
    private final NotingDelivery delivery = new NotingDelivery();
    private WorkerSourceTask task;

    @BeforeEach
    void sendTheFirstRecordOfTheTopic() {
        harness.keys = new TextConverter();
        harness.values = new TextConverter();
        harness.tolerant = true;
        harness.transform(new Filter());
        task = harness.workerTask(harness.settings(), delivery);
        assertThat(deliveriesOf("first")).containsExactly("record first at 0");
    }

    @Test
    void the_offset_of_a_batch_counts_also_if_its_last_row_is_dropped() {
        assertThat(deliveriesOf("drop", "a", "drop", "b", "drop")).containsExactly("block [a, b] at 3", "offset 4");
        assertThat(harness.counters.skipped()).isEqualTo(3);
    }

    @Test
    void a_batch_without_a_passing_row_only_moves_the_offset() {
        assertThat(deliveriesOf("drop", "drop")).containsExactly("offset 1");
    }

    @Test
    void a_failing_row_sends_its_batch_through_the_error_policy_row_by_row() {
        assertThat(deliveriesOf("a", "fail", "b")).containsExactly("record a at 0", "offset 1", "record b at 2");
    }

    private List<String> deliveriesOf(String... values) {
        BatchSchema schema = BatchSchema.of(Schema.STRING_SCHEMA);
        RowBatch rows = schema.newBatch(values.length);
        for (String value : values) {
            rows.column(0).set(rows.nextRow(), value);
            rows.keepRow();
        }
        harness.task.returns(new ColumnarSourceRecords(
                ScriptedSource.record(0), null, new SchemaAndRows(schema, rows), row -> Map.of("line", row)));
        delivery.calls.clear();
        task.step(0, false);
        return delivery.calls;
    }

    private static final class Filter implements TableTransform<SourceRecord> {

        @Override
        public SourceRecord apply(SourceRecord record) {
            if (record.value().equals("fail")) {
                throw new DataException("bad row");
            }
            return record.value().equals("drop") ? null : record;
        }

        @Override
        public boolean isFilter() {
            return true;
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    private static final class TextConverter extends StringConverter implements BatchConverter {

        @Override
        public ColumnVector fromRows(String topic, SchemaAndRows rows) {
            return rows.rows().column(0);
        }

        @Override
        public SchemaAndRows toRows(String topic, Headers headers, ColumnVector records, int count) {
            return null;
        }
    }

    private static final class NotingDelivery implements SourceDelivery {

        final List<String> calls = new ArrayList<>();

        @Override
        public void send(SourceRecord original, ProducerRecord<byte[], byte[]> record) {
            calls.add("record " + new String(record.value(), UTF_8) + " at "
                    + original.sourceOffset().get("line"));
        }

        @Override
        public boolean takesBlocks() {
            return true;
        }

        @Override
        public void sendBlock(List<SourceRecord> originals, RecordBlock block) {
            List<String> values = IntStream.range(0, block.size())
                    .mapToObj(row -> new String(block.record(row, 0).value(), UTF_8))
                    .toList();
            calls.add("block " + values + " at "
                    + originals.getLast().sourceOffset().get("line"));
        }

        @Override
        public void drop(SourceRecord original) {
            calls.add("offset " + original.sourceOffset().get("line"));
        }

        @Override
        public void prepare() {}

        @Override
        public void store(SourceEvent.Offset offset) {}

        @Override
        public void batchEnded(long nowMs) {}

        @Override
        public void idle(long nowMs) {}

        @Override
        public long uncommitted() {
            return 0;
        }

        @Override
        public void throwIfFailed() {}

        @Override
        public void pause(long nowMs) {}

        @Override
        public void abandon() {}

        @Override
        public void close(boolean failed) {}
    }
}
