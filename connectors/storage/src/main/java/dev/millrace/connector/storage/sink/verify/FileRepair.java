package dev.millrace.connector.storage.sink.verify;

import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/** Collects the changes of all topics in bounded memory. No file changes before {@link #finish}. */
final class FileRepair implements TargetRepair {
    private static final long HELD_BYTES_MAX = 16 << 20;
    private static final int REFUSALS_MAX = 10;

    private final FileTarget target;
    private final SinkConfig config;
    private final RowDecoder decoder;
    private final Map<TopicRows, TopicRepair> topics = new LinkedHashMap<>();
    private final Set<String> refusals = new LinkedHashSet<>();
    private long removals;
    private long heldBytes;

    FileRepair(FileTarget target, SinkConfig config, RowDecoder decoder) {
        this.target = target;
        this.config = config;
        this.decoder = decoder;
    }

    @Override
    public void remove(TargetRow row) {
        try {
            repairOf(target.rowsOf(row.layout().table())).removed().add(row);
            removals++;
            limitMemory();
        } catch (IOException e) {
            throw config.output().explain(e);
        }
    }

    @Override
    public void add(SinkRecord record) {
        try {
            TopicRows rows = target.rowsOf(record);
            TargetRow row = rows.expect(record);
            if (row == null) {
                return;
            }
            TopicRepair repair = repairOf(rows);
            heldBytes += repair.added().add(record, row.effect());
            if (row.effect() != TargetRow.Effect.ADDS) {
                repair.removed().addKeyOf(row);
                removals++;
            }
            limitMemory();
        } catch (BadRowException | ValueException e) {
            refuse(target.table(record) + ": " + e.getMessage());
        } catch (IOException e) {
            throw config.output().explain(e);
        }
    }

    private TopicRepair repairOf(TopicRows rows) throws IOException {
        TopicRepair repair = topics.get(rows);
        if (repair == null) {
            config.output().create();
            repair = new TopicRepair(rows, config, decoder, this::refuse);
            topics.put(rows, repair);
        }
        return repair;
    }

    private void limitMemory() throws IOException {
        if (removals >= RowHashes.BATCH_MAX) {
            for (TopicRepair topic : topics.values()) {
                topic.removed().find();
            }
            removals = 0;
        }
        if (heldBytes >= HELD_BYTES_MAX) {
            for (TopicRepair topic : topics.values()) {
                topic.added().spill();
            }
            heldBytes = 0;
        }
    }

    private void refuse(String reason) {
        if (refusals.size() < REFUSALS_MAX) {
            refusals.add(reason);
        }
    }

    @Override
    public List<String> finish() {
        try {
            for (TopicRepair topic : topics.values()) {
                topic.finish();
            }
        } catch (IOException e) {
            throw config.output().explain(e);
        }
        return List.copyOf(refusals);
    }

    @Override
    public void close() {
        try {
            for (TopicRepair topic : topics.values()) {
                topic.close();
            }
        } catch (IOException e) {
            throw config.output().explain(e);
        }
    }
}
