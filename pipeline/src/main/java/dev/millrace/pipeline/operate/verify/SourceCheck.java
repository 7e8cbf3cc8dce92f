package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.verify.RowBag;
import dev.millrace.connect.verify.RowComparison;
import dev.millrace.connect.verify.RowDifference;
import dev.millrace.connect.worker.verify.OpenSource;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Compares the topics that queries read with their source. A new reading of a source has no position, so each of its rows must be
 * the topic's row from before the reading, or that of a later record.
 */
final class SourceCheck implements OpenSource.Reader, AutoCloseable {

    private final DeployedPart source;
    private final OpenSource open;
    private final Converters converters;
    private final Map<String, QueryTable> tables;
    private final TopicSnapshot before;
    private final RowComparison comparison;
    private final Findings findings;

    SourceCheck(
            DeployedPart source,
            OpenSource open,
            Map<String, QueryTable> tables,
            TopicSnapshot before,
            Findings findings) {
        this.source = source;
        this.open = open;
        this.converters = open.convertersWithoutRegistry();
        this.tables = tables;
        this.before = before;
        this.comparison = before.newComparison();
        this.findings = findings;
    }

    /** Finds the differences among some rows that no later record explains. */
    void compare(SourceWait wait, Predicate<TargetRow> isInDoubt) throws InterruptedException {
        before.pulse().step("reading " + source.connector());
        long startMs = wait.nowMs();
        open.read(this);
        long endMs = wait.nowMs();
        tables.values().forEach(table -> before.addTo(comparison, table, findings));
        RowBag awaited = comparison.newBag();
        comparison.end(difference -> isInDoubt.test(difference.row()) && await(difference, awaited));
        var next = new HashMap<>(before.ends());
        BooleanSupplier awaitsMore = () -> {
            before.reader().follow(next, record -> onChange(record, awaited));
            return !awaited.isEmpty();
        };
        wait.awaitChanges(findings, awaitsMore, List.of(source), startMs, endMs);
    }

    boolean hasDifferences() {
        return comparison.hasDifferences();
    }

    boolean differs(TargetRow row) {
        return comparison.differs(row);
    }

    void report() {
        comparison.differences(difference -> {
            findings.table(difference.row().layout().table()).changing--;
            findings.add(difference);
        });
    }

    @Override
    public void close() {
        comparison.close();
    }

    /** Notes the record that would explain a difference: the source's row, or a tombstone. Returns whether the difference counts. */
    private boolean await(RowDifference difference, RowBag awaited) {
        TargetRow row = difference.row();
        @Nullable String[] values = row.values().clone();
        if (difference.expected() == null && !Mirror.isEnabled(source.config())) {
            findings.note("it is no mirror, so its topics keep the rows that have left it");
            return false;
        } else if (difference.expected() == null && row.layout().keys() > 0) {
            Arrays.fill(values, row.layout().keys(), values.length, null);
        }
        awaited.add(new TargetRow(row.layout(), values, row.effect()));
        findings.table(row.layout().table()).changing++;
        return true;
    }

    private void onChange(ConsumerRecord<byte[], byte[]> record, RowBag awaited) {
        QueryTable table = Objects.requireNonNull(tables.get(record.topic()));
        byte[] value = record.value() == null ? MirrorRecords.keylessRow(record) : record.value();
        TargetRow row = table.withoutId(table.row(record.headers(), record.key(), value));
        comparison.onTheWay(row);
        findings.table(record.topic()).changing -= awaited.take(row) ? 1 : 0;
    }

    @Override
    public void onRow(SourceRecord row) {
        QueryTable table = tables.get(row.topic());
        try {
            if (table != null && row.value() != null) {
                var record = converters.toBroker(row);
                comparison.expected(table.withoutId(table.row(record.headers(), record.key(), record.value())));
            }
        } catch (DataException e) {
            onBadRow(row.topic(), e);
        }
        before.pulse().onRow();
    }

    @Override
    public void onBadRow(String topic, DataException cause) {
        findings.note(topic + " has bad rows, which are not compared");
    }

    @Override
    public void onPoll() {
        before.pulse().show();
    }
}
