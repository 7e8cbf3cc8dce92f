package dev.millrace.cli.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.LoggerFactory;

/** Writes and commits in {@code flush} only. Reads each partition twice, reports the value 2, and warns at its start. */
public final class HoldingSink extends TestSink {

    /** Each record as {@code topic=value}. */
    static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();

    @Override
    public Class<? extends Task> taskClass() {
        return Writer.class;
    }

    public static final class Writer extends PlainTask {

        private final List<String> held = new ArrayList<>();
        private final Set<TopicPartition> rewound = new HashSet<>();
        private final Map<TopicPartition, OffsetAndMetadata> flushed = new HashMap<>();

        @Override
        public void start(Map<String, String> settings) {
            LoggerFactory.getLogger("com.acme.HoldingSink").warn("The clock is wrong: check db.timezone");
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            for (SinkRecord record : records) {
                var partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
                if (rewound.add(partition)) {
                    context.offset(partition, record.originalKafkaOffset());
                }
                if ("2".equals(record.value()) && context.errantRecordReporter() != null) {
                    var unused = context.errantRecordReporter().report(record, new DataException("no even numbers"));
                } else {
                    held.add(record.topic() + "=" + record.value());
                }
            }
        }

        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
            WRITTEN.addAll(held);
            held.clear();
            flushed.putAll(offsets);
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            Map<TopicPartition, OffsetAndMetadata> safe = new HashMap<>(flushed);
            safe.keySet().retainAll(offsets.keySet());
            return safe;
        }
    }
}
