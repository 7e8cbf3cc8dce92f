package dev.millrace.connector.jdbc.source;

import dev.millrace.rows.connect.MirrorSignal;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates the batches of a mirror for Kafka Connect, which knows no {@link MirrorSignal}, and stores an offset only with a record.
 * A batch must be one transaction. Any thread.
 */
final class Heartbeats {

    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);
    static final String TOPIC = "__millrace-heartbeats";

    private Heartbeats() {}

    static List<SourceRecord> translate(List<SourceRecord> batch) {
        List<SourceRecord> plain = new ArrayList<>(batch.size());
        for (SourceRecord record : batch) {
            MirrorSignal signal = MirrorSignal.of(record);
            if (signal == null) {
                plain.add(record);
            } else if (signal == MirrorSignal.STORE || signal == MirrorSignal.PROGRESS) {
                plain.add(new SourceRecord(
                        record.sourcePartition(),
                        record.sourceOffset(),
                        TOPIC,
                        Schema.STRING_SCHEMA,
                        "offset",
                        null,
                        null));
            } else if (signal == MirrorSignal.READ_AMID_CHANGES) {
                LOG.warn(
                        "All rows of {} are sent again. Rows that have left without an entry in the log stay; a worker of Millrace would delete them.",
                        MirrorSignal.topics(record));
            }
        }
        return plain;
    }
}
