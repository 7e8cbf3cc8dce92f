package dev.millrace.cli.command;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceRecord;

/** Returns the batches that a test puts into the queue of its name. */
public final class FedSource extends TestSource {

    private static final Map<String, BlockingQueue<List<SourceRecord>>> QUEUES = new ConcurrentHashMap<>();

    static BlockingQueue<List<SourceRecord>> queue(String connector) {
        return QUEUES.computeIfAbsent(connector, any -> new LinkedBlockingQueue<>());
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Reader.class;
    }

    public static final class Reader extends BatchTask {
        private String name;

        @Override
        public void start(Map<String, String> settings) {
            name = settings.get("name");
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            queue(name).drainTo(batches);
            return super.poll();
        }
    }
}
