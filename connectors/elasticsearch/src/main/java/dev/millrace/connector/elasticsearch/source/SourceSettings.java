package dev.millrace.connector.elasticsearch.source;

import dev.millrace.connector.elasticsearch.cluster.ConnectionSettings;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The definitions of the source's settings. Names are those of widely used sources where these have the setting. */
public final class SourceSettings {

    public static final String INDEXES = "index.names";
    public static final String TOPIC_PREFIX = "topic.prefix";
    public static final String FIELD = "incrementing.field.name";
    public static final String QUERY = "query";
    static final String DELAY_MS = "delay.interval.ms";
    public static final String FORMAT = "output.format.value";
    static final String ARRAYS = "field.as.array.include";
    public static final String TABLE_DEFINITIONS = "table.definition.header";
    static final String METADATA = "document.metadata";
    public static final String POLL_INTERVAL_MS = "poll.interval.ms";
    static final String INDEX_POLL_INTERVAL_MS = "index.poll.interval.ms";
    static final String BATCH_ROWS = "batch.max.rows";

    /** The shards of a task. Set by the connector. */
    static final String TASK_SHARDS = "task.shards";

    public static final ConfigDef DEFINITION = ConnectionSettings.defineAddress(new ConfigDef())
            .define(
                    INDEXES,
                    ConfigDef.Type.LIST,
                    ConfigDef.NO_DEFAULT_VALUE,
                    Importance.HIGH,
                    "Indexes, aliases, data streams, and patterns such as logs-*, separated by commas. -logs-old excludes an index.")
            .define(
                    TOPIC_PREFIX,
                    ConfigDef.Type.STRING,
                    "",
                    Importance.HIGH,
                    "The beginning of the topics' names. The name of the index, alias or data stream follows.")
            .define(
                    FIELD,
                    ConfigDef.Type.STRING,
                    null,
                    Importance.HIGH,
                    "A field whose value grows from document to document, such as a date or a number. Default: documents are"
                            + " read in the order of their changes, and again after each change.")
            .define(
                    QUERY,
                    ConfigDef.Type.STRING,
                    null,
                    Importance.MEDIUM,
                    "A query in Elasticsearch's JSON that selects the documents, such as {\"term\": {\"status\": \"paid\"}}.")
            .define(
                    DELAY_MS,
                    ConfigDef.Type.LONG,
                    5000L,
                    ConfigDef.Range.atLeast(0),
                    Importance.MEDIUM,
                    "How long new documents are held back, in milliseconds, so that earlier ones that become searchable later"
                            + " are not missed. Longer than the refresh interval and the difference between clocks.")
            .define(
                    FORMAT,
                    ConfigDef.Type.STRING,
                    "schema",
                    ConfigDef.CaseInsensitiveValidString.in("schema", "schemaless"),
                    Importance.MEDIUM,
                    "schema makes structs with a schema from the index's mapping; schemaless makes maps of documents as they are.")
            .define(
                    ARRAYS,
                    ConfigDef.Type.LIST,
                    List.of(),
                    Importance.MEDIUM,
                    "Fields that may have several values, such as tags or user.emails, separated by commas. They are arrays in"
                            + " the schema.")
            .define(
                    METADATA,
                    ConfigDef.Type.STRING,
                    "none",
                    ConfigDef.CaseInsensitiveValidString.in("none", "headers", "fields"),
                    Importance.LOW,
                    "The place of the document's index, id and version in a record: none, headers (elasticsearch.index"
                            + " and so on) or fields (_index, _id, _version).")
            .define(
                    TABLE_DEFINITIONS,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    Importance.LOW,
                    "Whether an empty index has one record without a value, from whose header Millrace's sinks create its target.")
            .define(
                    POLL_INTERVAL_MS,
                    ConfigDef.Type.LONG,
                    5000L,
                    ConfigDef.Range.atLeast(1),
                    Importance.MEDIUM,
                    "The pause between two searches for new documents, in milliseconds.")
            .define(
                    INDEX_POLL_INTERVAL_MS,
                    ConfigDef.Type.LONG,
                    60_000L,
                    ConfigDef.Range.atLeast(1),
                    Importance.LOW,
                    "The pause between two searches for new indexes, in milliseconds.")
            .define(
                    BATCH_ROWS,
                    ConfigDef.Type.INT,
                    1000,
                    ConfigDef.Range.between(1, 9999),
                    Importance.LOW,
                    "The largest number of documents in a page. Pages of large documents have fewer.");

    static {
        ConnectionSettings.defineTransport(DEFINITION);
    }

    private SourceSettings() {}
}
