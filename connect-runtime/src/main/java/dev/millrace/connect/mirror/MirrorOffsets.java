package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.MirrorOffsetReader;
import dev.millrace.rows.contract.SourceEvent;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The source offsets of a mirror. That of a topic has the digest of the snapshot that the topic equals, which spares an unchanged
 * table its comparison. Each change clears it, in the same transaction. Without offsets, a mirror only compares more. The connector sees only
 * committed offsets, so it can let its database free the log before them. Its reading is thread-safe.
 */
public final class MirrorOffsets implements MirrorOffsetReader {

    private static final String DIGEST = "digest";
    private static final String KEY = "key";
    private static final String KEY_TYPES = "types";
    private static final String OTHER_COLUMNS = "columns";

    private final Map<Map<String, ?>, Map<String, ?>> own = new ConcurrentHashMap<>();
    private final Map<Map<String, ?>, Map<String, ?>> uncommitted = new HashMap<>();
    private final boolean wasPlainSource;

    public MirrorOffsets(Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> stored) {
        stored.forEach((partition, offset) -> {
            if (isOwn(partition)) {
                own.put(partition, offset);
            }
        });
        wasPlainSource = own.size() < stored.size();
    }

    public static boolean isOwn(@Nullable Map<String, ? extends @Nullable Object> partition) {
        return partition != null && partition.containsKey(Mirror.PARTITION);
    }

    public boolean wasPlainSource() {
        return wasPlainSource;
    }

    @Override
    public List<String> writtenTopics() {
        return own.entrySet().stream()
                .filter(each -> each.getValue().containsKey(DIGEST))
                .map(each -> String.valueOf(each.getKey().get(Mirror.PARTITION)))
                .filter(name -> !name.startsWith("#")) // No topic has that sign, but the connector's own offsets do.
                .sorted()
                .toList();
    }

    /** Returns the offset of a topic. Its digest is empty while the topic changes. */
    static SourceEvent.Offset ofTopic(String topic, TableKey key, String digest) {
        return new SourceEvent.Offset(
                Map.of(Mirror.PARTITION, topic),
                Map.of(KEY, key.columns(), KEY_TYPES, key.types(), OTHER_COLUMNS, key.others(), DIGEST, digest));
    }

    /** Returns the origin of the records that a comparison sends to a topic. */
    static SourceRecord changing(String topic, TableKey key) {
        SourceEvent.Offset offset = ofTopic(topic, key, "");
        return new SourceRecord(offset.partition(), offset.value(), topic, null, null);
    }

    boolean isToResend(String topic) {
        return !last(Mirror.resendPartition(topic)).isEmpty();
    }

    /** Returns whether the last reading of a topic's table may lack rows. */
    boolean isUncertain(String topic) {
        return Mirror.UNCERTAIN_ROWS.equals(last(Mirror.visibilityPartition(topic)));
    }

    /** Returns the key that a topic's rows have had. */
    TableKey key(String topic) {
        Map<String, ?> offset = last(Map.of(Mirror.PARTITION, topic));
        return new TableKey(
                Objects.toString(offset.get(KEY), ""),
                Objects.toString(offset.get(KEY_TYPES), ""),
                Objects.toString(offset.get(OTHER_COLUMNS), ""));
    }

    /** Makes it look as if a partition had no offset. */
    void forget(Map<String, ?> partition) {
        own.remove(partition);
        uncommitted.remove(partition);
    }

    Map<String, ?> last(Map<String, ?> partition) {
        return uncommitted.getOrDefault(partition, own.getOrDefault(partition, Map.of()));
    }

    public boolean has(SourceEvent.Offset offset) {
        return offset.value().equals(last(offset.partition()));
    }

    public void put(SourceEvent.Offset offset) {
        uncommitted.put(offset.partition(), offset.value());
    }

    public void onCommit() {
        own.putAll(uncommitted);
        uncommitted.clear();
    }

    public void onAbort() {
        uncommitted.clear();
    }

    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
        Map<String, ?> offset = own.get(partition);
        return offset == null ? null : new HashMap<>(offset);
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        Map<Map<String, T>, Map<String, Object>> found = new HashMap<>();
        partitions.forEach(partition -> found.computeIfAbsent(partition, this::offset));
        return found;
    }
}
