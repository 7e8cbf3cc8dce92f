package dev.millrace.connector.elasticsearch.sink.document;

import dev.millrace.connector.elasticsearch.sink.document.Change.Action;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.ValueText;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Decides index, id, action and version for records. Used by the task's thread only. */
public final class ChangeMaker {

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
     * @param requiresKeys whether a record whose key is not ignored must have one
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
            boolean requiresKeys,
            boolean generatesIds,
            boolean upserts,
            NullValues nullValues,
            boolean toDataStream,
            @Nullable String timestampField,
            @Nullable String versionHeader) {

        private boolean hasKey(SinkRecord record) {
            return record.key() != null && usesKey(record);
        }

        public boolean versionsAreOffsets() {
            return !upserts && !toDataStream && versionHeader == null;
        }

        private boolean usesKey(SinkRecord record) {
            return !ignoresKeys && !topicsWithoutKeys.contains(record.topic());
        }
    }

    private final Rules rules;

    public ChangeMaker(Rules rules) {
        this.rules = rules;
    }

    /**
     * Converts a record. Returns null for one without a value that is ignored.
     *
     * @throws BadRowException when it can't become a document
     */
    public @Nullable Change make(SinkRecord record) throws BadRowException {
        if (record.value() == null) {
            return TableDescription.isAllOf(record) ? preparation(record) : deletion(record);
        }
        String index = rules.index().of(record);
        String id = id(record);
        requireFields(record.value());
        if (rules.toDataStream()) {
            return new Change(record, index, id, Action.CREATE, null, false, timestamp(record));
        }
        if (rules.upserts()) {
            return new Change(record, index, id, Action.UPSERT, null, rules.hasKey(record), null);
        }
        return new Change(
                record, index, id, Action.INDEX, id == null ? null : version(record), rules.hasKey(record), null);
    }

    /** Returns the index and id of the document that a record replaces; null if it is only added, ignored or refused. */
    public @Nullable Object identity(SinkRecord record) {
        if (rules.versionHeader() != null && !rules.upserts()) {
            return null; // The user's versions decide, not the order of the records.
        }
        try {
            Change change = make(record);
            return change == null || !change.replacesByKey() ? null : Arrays.asList(change.index(), change.id());
        } catch (BadRowException e) {
            return null; // The task reports it.
        }
    }

    /** An empty table gets the index and the mapping that a row of nulls would. */
    private @Nullable Change preparation(SinkRecord record) throws BadRowException {
        if (rules.toDataStream() || rules.upserts() || rules.index().hasFields()) {
            return null;
        }
        try {
            return new Change(
                    TableDescription.blankRow(record),
                    rules.index().of(record),
                    null,
                    Action.PREPARE,
                    null,
                    false,
                    null);
        } catch (ValueException e) {
            throw new BadRowException("the record " + e.reason());
        }
    }

    private @Nullable Change deletion(SinkRecord record) throws BadRowException {
        return switch (rules.nullValues()) {
            case IGNORE -> null;
            case FAIL ->
                throw BadRowException.of(
                        "the record has no value; set {behavior.on.null.values} to delete its document, or to ignore it");
            case DELETE -> {
                if (!rules.hasKey(record)) {
                    yield null; // No document belongs to this record alone.
                }
                // Elasticsearch counts the versions of upserted documents, so an offset can't be compared with them.
                Long version = rules.upserts() ? null : version(record);
                yield new Change(record, rules.index().of(record), id(record), Action.DELETE, version, true, null);
            }
        };
    }

    private @Nullable String id(SinkRecord record) throws BadRowException {
        if (!rules.hasKey(record)) {
            if (rules.requiresKeys() && rules.usesKey(record)) {
                throw BadRowException.of("the record has no key for its id; set {key.ignore=true}");
            }
            return rules.generatesIds()
                    ? null
                    : record.originalTopic() + "+" + record.originalKafkaPartition() + "+"
                            + record.originalKafkaOffset();
        }
        return KeyText.id(record.keySchema(), record.key());
    }

    /** Offsets only grow within a partition, so a repeated or late write never replaces a newer document. */
    private long version(SinkRecord record) throws BadRowException {
        if (rules.versionHeader() == null) {
            // A replayed dead letter competes with the offset at which it first failed.
            return Change.isReplayed(record) ? record.kafkaOffset() : record.originalKafkaOffset();
        }
        Header header = record.headers().lastWithName(rules.versionHeader());
        if (header == null || header.value() == null) {
            throw BadRowException.of("header '{}' is missing ({external.version.header})", rules.versionHeader());
        }
        try {
            long version = Long.parseLong(header.value().toString().strip());
            if (version < 0) { // Elasticsearch would refuse the whole request.
                throw new BadRowException("header '" + rules.versionHeader() + "' is negative");
            }
            return version;
        } catch (NumberFormatException e) {
            throw new BadRowException("header '" + rules.versionHeader() + "' is no whole number");
        }
    }

    private static void requireFields(Object value) throws BadRowException {
        if (!ValueText.isNested(value) || value instanceof Collection) {
            throw new BadRowException("the value is " + value.getClass().getSimpleName()
                    + ", not a struct or map of fields; use another converter, or the HoistField transform");
        }
    }

    private Object timestamp(SinkRecord record) throws BadRowException {
        String field = rules.timestampField();
        String name = field == null ? DocumentJson.TIMESTAMP : field;
        SchemaAndValue found = Fields.find(record.value(), name);
        Object timestamp;
        try {
            timestamp = found == null ? null : ConnectValues.toJava(found.schema(), found.value());
        } catch (ValueException e) {
            throw new BadRowException(e.in(name));
        }
        if (timestamp == null && field == null) {
            timestamp = record.timestamp();
        }
        if (timestamp == null) {
            throw BadRowException.of(
                    "there is no timestamp, which a data stream needs; see {data.stream.timestamp.field}");
        }
        return timestamp instanceof Long ms ? Instant.ofEpochMilli(ms).toString() : timestamp;
    }
}
