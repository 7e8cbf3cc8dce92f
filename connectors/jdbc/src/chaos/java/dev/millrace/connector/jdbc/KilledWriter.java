package dev.millrace.connector.jdbc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A process that writes an endless topic into a database through the sink until it is killed, and prints each offset that is
 * acknowledged. It begins where the sink asks it to, else at 0: its "worker" has committed nothing, ever.
 */
public final class KilledWriter {

    private static final Schema ROW = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("text", Schema.STRING_SCHEMA)
            .build();

    /** Such batches are written behind, so kills also fall between them and their acknowledgement. */
    private static final int LOAD_RECORDS = 250;

    private static final int BATCHES_PER_COMMIT = 5;

    private KilledWriter() {}

    /** @param arguments the database's URL and the number of records in a batch */
    public static void main(String[] arguments) {
        Map<String, String> settings = new HashMap<>();
        settings.put("name", "killed");
        settings.put("connection.url", arguments[0]);
        settings.put("auto.create", "true");
        settings.put("batch.size", "1000");
        settings.put("quote.sql.identifiers", "never");
        Worker worker = Worker.strict();
        TopicPartition partition = new TopicPartition("rows", 0);
        JdbcSinkTask task = worker.start(settings, partition);
        int batch = Integer.parseInt(arguments[1]);
        long offset = worker.rewinds.getOrDefault(partition, 0L);
        long acknowledged = 0;
        while (true) {
            List<SinkRecord> records = new ArrayList<>();
            for (int i = 0; i < batch; i++, offset++) {
                Struct value = new Struct(ROW).put("id", offset).put("text", "row " + offset);
                records.add(new SinkRecord("rows", 0, null, null, ROW, value, offset));
            }
            task.put(records);
            if (batch < LOAD_RECORDS || offset / batch % BATCHES_PER_COMMIT == 0) {
                Map<TopicPartition, OffsetAndMetadata> delivered = Map.of(partition, new OffsetAndMetadata(offset));
                acknowledged = task.preCommit(delivered).get(partition).offset() - 1;
            }
            System.out.println(acknowledged);
        }
    }
}
