package dev.millrace.connector.social.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.social.RunningTask;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class RecordBufferTest {

    @Test
    void blocks_the_writer_until_a_poll_makes_room() throws Exception {
        var buffer = new RecordBuffer(100);
        var record = new SourceRecord(Map.of(), Map.of(), "posts", null, "text");
        buffer.put(record, 60);
        var put = new FutureTask<Void>(() -> {
            buffer.put(record, 500);
            return null;
        });
        var writer = new Thread(put);
        writer.start();
        RunningTask.waitUntil(() -> writer.getState() == Thread.State.WAITING);

        assertThat(buffer.take(1)).hasSize(1);
        put.get();
        assertThat(buffer.take(1)).hasSize(1);
    }
}
