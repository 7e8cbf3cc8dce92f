package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Decides which aborted writes the next writer commits. Confluent's registry reads aborted records too, so their ids must not go
 * to other schemas. They are still valid, because each was decided on the state before it, and nothing was committed since.
 */
final class AbortedWrites {

    private AbortedWrites() {}

    /**
     * Returns the writes of which all records are there, each once, in the order of the log.
     *
     * @param tail the records after the last committed entry, aborted ones included
     */
    static List<Write> in(List<ConsumerRecord<byte[], byte[]>> tail) {
        Map<String, Write> whole = new LinkedHashMap<>();
        String current = "";
        List<Entry> entries = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : tail) {
            Write.Stamp stamp = Write.stampOf(record);
            if (stamp == null || Write.isNoop(record)) {
                continue;
            }
            if (stamp.number() == 1 || !stamp.id().equals(current)) {
                current = stamp.id();
                entries.clear();
            }
            entries.add(new Entry(record.key(), record.value()));
            if (stamp.number() == stamp.count() && entries.size() == stamp.count()) {
                whole.putIfAbsent(stamp.id(), new Write(stamp.id(), List.copyOf(entries)));
            }
        }
        return List.copyOf(whole.values());
    }
}
