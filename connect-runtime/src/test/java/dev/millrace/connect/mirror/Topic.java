package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Has three partitions, and a gap after each record. New keys go to them in turn, or by their hash. */
final class Topic implements TopicReader {

    final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();
    TopicPartition partition;
    boolean hashes;
    private long end;

    void append(ProducerRecord<byte[], byte[]> sent) {
        var record = new ConsumerRecord<>(
                "t",
                Objects.requireNonNullElse(
                        sent.partition(), hashes ? Math.floorMod(Arrays.hashCode(sent.key()), 3) : (int) end % 3),
                end,
                sent.key(),
                sent.value());
        sent.headers().forEach(record.headers()::add);
        log.add(record);
        end += 2;
    }

    Collection<ConsumerRecord<byte[], byte[]>> lastOfEachKey() {
        Map<String, ConsumerRecord<byte[], byte[]>> last = new HashMap<>();
        log.forEach(record -> last.put(record.partition() + "/" + new String(record.key(), UTF_8), record));
        return Set.copyOf(last.values());
    }

    @Override
    public boolean hasLostRecords(String name) {
        return false;
    }

    @Override
    public List<Long> ends(String name) {
        return List.of(end, end, end);
    }

    @Override
    public long read(
            TopicPartition wanted, long position, long before, Consumer<ConsumerRecord<byte[], byte[]>> records) {
        partition = wanted;
        var next = log.stream()
                .filter(record -> record.partition() == partition.partition() && record.offset() >= position)
                .limit(20)
                .toList();
        next.forEach(records);
        return next.isEmpty() ? end : next.get(next.size() - 1).offset() + 1;
    }
}
