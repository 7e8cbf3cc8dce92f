package dev.millrace.connect.task.mirror;

import dev.millrace.connect.task.source.TransactionRecords;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.producer.RecordBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** An entry of a {@link MirrorOutbox}. */
sealed interface MirrorChange {

    /** A larger record gains nothing from a block, and would be copied once more. */
    int RECORD_BYTES_MAX = 4 << 10;

    /** @param origin has the record's source offset */
    record Row(SourceRecord origin, ProducerRecord<byte[], byte[]> record) implements MirrorChange {}

    record Rows(List<SourceRecord> origins, RecordBlock block) implements MirrorChange {}

    record Move(SourceEvent.Offset offset) implements MirrorChange {}

    /**
     * Joins the rows of each topic into blocks. The tables of a log alternate, so rows may pass those of other topics. They never pass a change of the
     * source's offset, and all are in one transaction.
     */
    @SuppressWarnings("ReferenceEquality")
    static List<MirrorChange> inBlocks(Collection<MirrorChange> changes) {
        List<MirrorChange> joined = new ArrayList<>();
        Map<String, List<Row>> runs = new LinkedHashMap<>();
        Object lastOffset = null;
        for (MirrorChange change : changes) {
            if (!(change instanceof Row next) || next.origin.sourceOffset() != lastOffset) {
                runs.values().forEach(run -> endRun(run, joined));
                runs.clear();
            }
            if (change instanceof Row row) {
                lastOffset = row.origin.sourceOffset();
                List<Row> run = runs.computeIfAbsent(row.record.topic(), topic -> new ArrayList<>());
                if (!run.isEmpty()
                        && (TransactionRecords.bytes(row.record) > RECORD_BYTES_MAX
                                || !RecordBlock.areAlike(run.get(0).record, row.record))) {
                    endRun(run, joined);
                }
                run.add(row);
            } else {
                joined.add(change);
            }
        }
        runs.values().forEach(run -> endRun(run, joined));
        return joined;
    }

    private static void endRun(List<Row> run, List<MirrorChange> joined) {
        if (run.size() < RowBatch.ROWS_MIN) {
            joined.addAll(run);
        } else {
            joined.add(new Rows(
                    run.stream().map(Row::origin).toList(),
                    RecordBlock.of(run.stream().map(Row::record).toList())));
        }
        run.clear();
    }
}
