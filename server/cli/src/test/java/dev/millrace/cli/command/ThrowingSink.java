package dev.millrace.cli.command;

import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;

/** Throws from put for a batch with a refused value, and quotes its password. */
public final class ThrowingSink extends TestSink {

    static final Set<Object> REFUSED = ConcurrentHashMap.newKeySet();
    static final Queue<SinkRecord> WRITTEN = new ConcurrentLinkedQueue<>();

    @Override
    public Class<? extends Task> taskClass() {
        return Writer.class;
    }

    public static final class Writer extends PlainTask {

        private String password;

        @Override
        public void start(Map<String, String> settings) {
            password = settings.get("password");
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            if (records.stream().map(record -> String.valueOf(record.value())).anyMatch(REFUSED::contains)) {
                throw new IllegalArgumentException("refused with " + password);
            }
            WRITTEN.addAll(records);
        }

        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {}
    }
}
