package dev.millrace.connector.elasticsearch.sink.document;

import dev.millrace.connector.elasticsearch.sink.document.Document.Action;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Converts records to documents. Used by the task's thread only. */
public final class DocumentMaker {

    /** The longest id that Elasticsearch accepts. */
    private static final int ID_BYTES_MAX = 512;

    /** The handling of a record without a value. */
    public enum NullValues {
        IGNORE,
        DELETE,
        FAIL
    }

    /**
     * The settings for the conversion.
     *
     * @param index the name of the index or data stream
     * @param ignoresKeys whether ids are made of topic, partition and offset instead of the record's key
     * @param topicsWithoutKeys topics whose keys are ignored in any case
     * @param generatesIds whether the server generates ids for records whose key is ignored
     * @param upserts whether fields are merged into an existing document
     * @param toDataStream whether documents are only added, with an {@code @timestamp}
     * @param timestampField the field for {@code @timestamp}; null for the record's timestamp
     * @param versionHeader the header with a document's version; null for the record's offset
     */
    public record Rules(
            IndexName index,
            boolean ignoresKeys,
            Set<String> topicsWithoutKeys,
            boolean generatesIds,
            boolean upserts,
            NullValues nullValues,
            boolean compactsMaps,
            boolean toDataStream,
            @Nullable String timestampField,
            @Nullable String versionHeader) {

        private boolean hasKey(SinkRecord record) {
            return record.key() != null && !ignoresKeys && !topicsWithoutKeys.contains(record.topic());
        }
    }

    private final Rules rules;
    private final DocumentJson json;

    public DocumentMaker(Rules rules) {
        this.rules = rules;
        this.json = new DocumentJson(rules.compactsMaps());
    }

    /**
     * Converts a record. Returns null for one without a value that is ignored.
     *
     * @throws DocumentException when it can't become a document
     */
    public @Nullable Document make(SinkRecord record) throws DocumentException {
        if (record.value() == null) {
            return deletion(record);
        }
        String index = rules.index().of(record);
        String id = id(record);
        requireFields(record.value());
        if (rules.toDataStream()) {
            return new Document(record, index, id, Action.CREATE, null, json.write(record.value(), timestamp(record)));
        }
        byte[] document = json.write(record.valueSchema(), record.value());
        if (rules.upserts()) {
            return new Document(record, index, id, Action.UPSERT, null, document);
        }
        return new Document(record, index, id, Action.INDEX, id == null ? null : version(record), document);
    }

    private @Nullable Document deletion(SinkRecord record) throws DocumentException {
        return switch (rules.nullValues()) {
            case IGNORE -> null;
            case FAIL ->
                throw new DocumentException(
                        "the record has no value; set behavior.on.null.values to delete its document, or to ignore it");
            case DELETE -> {
                if (!rules.hasKey(record)) {
                    yield null; // No document belongs to this record alone.
                }
                // Elasticsearch counts the versions of upserted documents, so an offset can't be compared with them.
                Long version = rules.upserts() ? null : version(record);
                yield new Document(record, rules.index().of(record), id(record), Action.DELETE, version, new byte[0]);
            }
        };
    }

    private @Nullable String id(SinkRecord record) throws DocumentException {
        if (!rules.hasKey(record)) {
            return rules.generatesIds()
                    ? null
                    : record.originalTopic() + "+" + record.originalKafkaPartition() + "+"
                            + record.originalKafkaOffset();
        }
        Object key = record.key();
        if (!(key instanceof String || key instanceof Number || key instanceof Boolean)) {
            throw new DocumentException(
                    "the key is " + key.getClass().getSimpleName()
                            + ", and an id is made of text or a number; use the ExtractField transform, or set key.ignore=true");
        }
        String id = key.toString();
        int length = id.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > ID_BYTES_MAX) {
            throw new DocumentException("the key has " + length + " bytes, and an id has 1 to " + ID_BYTES_MAX);
        }
        return id;
    }

    /** Offsets only grow within a partition, so a repeated or late write never replaces a newer document. */
    private long version(SinkRecord record) throws DocumentException {
        if (rules.versionHeader() == null) {
            // A replayed dead letter competes with the offset at which it first failed.
            return record.originalTopic().startsWith("__millrace-replay-")
                    ? record.kafkaOffset()
                    : record.originalKafkaOffset();
        }
        Header header = record.headers().lastWithName(rules.versionHeader());
        if (header == null || header.value() == null) {
            throw new DocumentException("header '" + rules.versionHeader() + "' is missing (external.version.header)");
        }
        try {
            return Long.parseLong(header.value().toString().strip());
        } catch (NumberFormatException e) {
            throw new DocumentException("header '" + rules.versionHeader() + "' is no whole number");
        }
    }

    private static void requireFields(Object value) throws DocumentException {
        if (!(value instanceof Struct || value instanceof Map)) {
            throw new DocumentException("the value is " + value.getClass().getSimpleName()
                    + ", not a struct or map of fields; use another converter, or the HoistField transform");
        }
    }

    private Object timestamp(SinkRecord record) throws DocumentException {
        String field = rules.timestampField();
        Object timestamp = Fields.find(record.value(), field == null ? DocumentJson.TIMESTAMP : field);
        if (timestamp == null && field == null) {
            timestamp = record.timestamp();
        }
        if (timestamp == null) {
            throw new DocumentException(
                    "there is no timestamp, which a data stream needs; see data.stream.timestamp.field");
        }
        return timestamp instanceof Long ms ? Instant.ofEpochMilli(ms).toString() : timestamp;
    }
}
