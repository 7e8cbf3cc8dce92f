package dev.millrace.connect.worker.storage;

import dev.millrace.connect.plan.PlanRecords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** Writes to the config topic. One thread at a time. */
public interface ConfigWriter {
    /**
     * Reads the topic to its end, writes the decided records, and reads them back.
     *
     * @param decide may be called several times; its last result is written
     * @throws ConnectException when the topic could not be written or read
     */
    void write(Supplier<List<PlanRecords.Entry>> decide);

    /** Returns a writer without transactions. Of two workers that write at once, the later one wins. */
    static ConfigWriter direct(StorageLog log, String topic) {
        return decide -> {
            log.readToEndNow(topic);
            decide.get().stream()
                    .map(entry -> log.append(topic, entry.key().getBytes(StandardCharsets.UTF_8), entry.value()))
                    .toList()
                    .forEach(write -> log.readBack(Futures.get(write, "write to topic " + topic)));
        };
    }
}
