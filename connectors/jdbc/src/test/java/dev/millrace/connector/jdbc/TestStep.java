package dev.millrace.connector.jdbc;

import dev.millrace.rows.contract.OffsetSet;
import dev.millrace.rows.contract.SinkStep;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/** A worker's side of one attempt at a step. */
final class TestStep implements SinkStep {
    private final List<SinkRecord> records;
    private final int restarts;
    private OffsetSet putOff = new OffsetSet();
    boolean isLastBatch;
    boolean isOpenEnded;
    boolean wantsRestart;
    private boolean wantsSplit;

    TestStep(List<SinkRecord> records, int restarts) {
        this.records = records;
        this.restarts = restarts;
    }

    /** Delivers the records in batches of two, until they are written. Returns false if the writer has split the step. */
    boolean deliver(Worker worker, JdbcSinkTask task, Runnable beforeBatch) {
        worker.step = this;
        if (records.isEmpty()) {
            isLastBatch = true;
            task.put(records);
        }
        for (List<SinkRecord> due = records;
                !due.isEmpty();
                due = due.stream().filter(putOff::contains).toList()) {
            putOff = new OffsetSet();
            for (int from = 0; from < due.size(); from += 2) {
                isLastBatch = from + 2 >= due.size();
                beforeBatch.run();
                task.put(due.subList(from, Math.min(from + 2, due.size())));
                if (wantsRestart) {
                    return new TestStep(records, restarts + 1).deliver(worker, task, beforeBatch);
                }
                if (wantsSplit) {
                    worker.step = null;
                    task.put(records);
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean isLastBatch() {
        return isLastBatch;
    }

    @Override
    public boolean isOpenEnded() {
        return isOpenEnded && !isLastBatch;
    }

    @Override
    public Set<String> topics() {
        return records.stream().map(SinkRecord::originalTopic).collect(Collectors.toSet());
    }

    @Override
    public void putOff(SinkRecord record) {
        putOff.add(record);
    }

    @Override
    public void restart() {
        wantsRestart = true;
    }

    @Override
    public int restarts() {
        return restarts;
    }

    @Override
    public boolean isSuperseded(SinkRecord record) {
        return records.stream()
                .anyMatch(later -> later.topic().equals(record.topic())
                        && later.key() != null
                        && later.key().equals(record.key())
                        && later.kafkaOffset() > record.kafkaOffset());
    }

    @Override
    public boolean hasPlainInput() {
        return false;
    }

    @Override
    public void split(String reason) {
        wantsSplit = true;
    }
}
