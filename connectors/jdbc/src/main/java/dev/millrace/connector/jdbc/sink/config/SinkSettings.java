package dev.millrace.connector.jdbc.sink.config;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.sql.OwnTables;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.connect.verify.VerifiableSink;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/** Defines the sink's settings. A setting that the widely used JDBC sink connectors also have has the same name here. */
public final class SinkSettings {

    static final String NAME = "name";
    public static final String INSERT_MODE = "insert.mode";
    public static final String PK_MODE = "pk.mode";
    public static final String PK_FIELDS = "pk.fields";
    public static final String DELETE_ENABLED = "delete.enabled";
    public static final String AUTO_CREATE = "auto.create";
    public static final String AUTO_EVOLVE = "auto.evolve";
    public static final String EVOLVE_REQUIRED = "auto.evolve.required";
    public static final String TABLE_DESCRIPTION = "table.description";
    public static final String MIXED_TYPES = "mixed.types";
    public static final String VALIDATE = "connection.validate";
    public static final String TABLE_NAME_FORMAT = "table.name.format";
    public static final String TABLES_MAPPING = "topics.to.tables.mapping";
    static final String TABLE_NORMALIZE = "table.name.normalize";
    static final String TABLE_SPLIT = "table.name.split";
    static final String TABLE_TYPES = "table.types";
    public static final String VALUE_COLUMN = "string.output.value.column.name";
    public static final String NULL_DEFAULT = "replace.null.with.default";
    static final String DATE_TIMEZONE = "date.timezone";
    static final String TRIM_LOG = "trim.sensitive.log";
    static final String FIELDS_WHITELIST = "fields.whitelist";
    static final String SCHEMALESS_FIELDS = "schemaless.fields";
    static final String QUOTE = "quote.sql.identifiers";
    static final String BATCH_SIZE = "batch.size";
    static final String MAX_RETRIES = "max.retries";
    static final String RETRY_BACKOFF_MS = "retry.backoff.ms";
    static final String FOREIGN_KEY_WAIT_MS = "foreign.key.wait.ms";
    static final String EXACTLY_ONCE = "exactly.once";
    static final String FRESHNESS = "freshness.enable";
    static final String OFFSETS_TABLE = "exactly.once.table";
    public static final String OFFSET_RESET = "exactly.once.offset.reset";
    static final String IDLE_TIMEOUT_MS = "exactly.once.idle.timeout.ms";

    public static final ConfigDef DEFINITION = ConnectionConfig.define(new ConfigDef())
            .define(
                    INSERT_MODE,
                    ConfigDef.Type.STRING,
                    "insert",
                    ConfigDef.CaseInsensitiveValidString.in("insert", "multi", "upsert", "update"),
                    ConfigDef.Importance.HIGH,
                    "insert adds rows (multi is another name for it); upsert replaces the row with the same primary key; update changes existing rows only.")
            .define(
                    PK_MODE,
                    ConfigDef.Type.STRING,
                    "none",
                    ConfigDef.CaseInsensitiveValidString.in("none", "kafka", "record_key", "record_value", "auto"),
                    ConfigDef.Importance.HIGH,
                    "The source of the primary key: none; kafka (topic, partition and offset); record_key; record_value; auto (the record's key, and a record without one is inserted).")
            .define(
                    PK_FIELDS,
                    ConfigDef.Type.LIST,
                    List.of(),
                    ConfigDef.Importance.HIGH,
                    "The fields of the primary key, or the column's name for a key that is a single value. When empty, the"
                            + " record's key or the table's primary key names them.")
            .define(
                    DELETE_ENABLED,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.MEDIUM,
                    "Whether a record without a value deletes its row. Needs pk.mode=record_key or auto.")
            .define(
                    AUTO_CREATE,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.MEDIUM,
                    "Whether to create missing tables.")
            .define(
                    AUTO_EVOLVE,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.MEDIUM,
                    "Whether to add missing columns, whose fields must be optional or have a default, and to allow null in"
                            + " a column whose field has vanished or become optional.")
            .define(
                    EVOLVE_REQUIRED,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.LOW,
                    "Whether auto.evolve adds the column of a required field without a default too. That column allows null.")
            .define(
                    TABLE_DESCRIPTION,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.LOW,
                    "Whether new tables get the schema, types, defaults, keys and indexes that their source describes, and sequences are moved."
                            + " With auto.evolve, the columns that the sink has made grow.")
            .define(
                    FormerRows.SETTING,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.LOW,
                    "Whether the sink stores hashes of its keys beside its offsets. When the topic of a mirror or its view begins again, Millrace's"
                            + " workers then delete the sink's rows that do not come again. Needs delete.enabled and exactly.once.")
            .define(
                    VerifiableSink.SCRUB_SETTING,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    ConfigDef.Importance.LOW,
                    "Whether Millrace's workers compare the small tables of mirrors and views with their topics now and then."
                            + " Turn it off if triggers or other writers are meant to change the sink's rows.")
            .define(
                    History.ENABLE,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.MEDIUM,
                    History.DOC + " It overrides the settings for keys, inserts and deletes, and needs exactly.once.")
            .define(
                    MIXED_TYPES,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.LOW,
                    "For copies between SQLite databases: text, numbers and bytes keep their type in a column of another type.")
            .define(
                    VALIDATE,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.LOW,
                    "Whether validation connects to the database, and refuses a wrong address, login or folder.")
            .define(
                    TABLE_NAME_FORMAT,
                    ConfigDef.Type.STRING,
                    "${topic}",
                    new ConfigDef.NonEmptyString(),
                    ConfigDef.Importance.MEDIUM,
                    "The table, with ${topic} for the topic; SCHEMA.TABLE names its schema too.")
            .define(
                    TABLES_MAPPING,
                    ConfigDef.Type.LIST,
                    List.of(),
                    ConfigDef.Importance.MEDIUM,
                    "Tables of single topics, each as TOPIC:TABLE; table.name.format is for all others.")
            .define(
                    TABLE_NORMALIZE,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.MEDIUM,
                    "Whether ${topic} in table.name.format has an underscore for each character but a to z, A to Z, 0 to 9 and _.")
            .define(
                    TABLE_SPLIT,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ConfigDef.Importance.LOW,
                    "Whether a dot in the topic separates schema and table, like one in table.name.format.")
            .define(
                    TABLE_TYPES,
                    ConfigDef.Type.LIST,
                    List.of(),
                    ConfigDef.Importance.LOW,
                    "The types of tables to write to, such as TABLE, PARTITIONED TABLE and VIEW; all when empty.")
            .define(
                    VALUE_COLUMN,
                    ConfigDef.Type.STRING,
                    "",
                    ConfigDef.Importance.LOW,
                    "The column for values that are text or a number, not a struct or map. When empty, such records fail.")
            .define(
                    NULL_DEFAULT,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    ConfigDef.Importance.LOW,
                    "Whether a null field is written as its schema's default value.")
            .define(
                    DATE_TIMEZONE,
                    ConfigDef.Type.STRING,
                    "UTC",
                    ConfigDef.CaseInsensitiveValidString.in("UTC", "DB_TIMEZONE"),
                    ConfigDef.Importance.LOW,
                    "UTC writes dates as they are; DB_TIMEZONE writes the date of their midnight in UTC in db.timezone.")
            .define(
                    TRIM_LOG,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    ConfigDef.Importance.LOW,
                    "Without effect: log and messages never contain values.")
            .define(
                    FIELDS_WHITELIST,
                    ConfigDef.Type.LIST,
                    List.of(),
                    ConfigDef.Importance.MEDIUM,
                    "Fields of the value to write; all when empty. The primary key is always written.")
            .define(
                    SCHEMALESS_FIELDS,
                    ConfigDef.Type.LIST,
                    List.of(),
                    ConfigDef.Importance.MEDIUM,
                    "For values without a schema: fields to write, each as NAME:TYPE. Types are " + TypeNames.ALL
                            + ". When empty, types are those of" + " the table's columns.")
            .define(
                    QUOTE,
                    ConfigDef.Type.STRING,
                    "always",
                    ConfigDef.CaseInsensitiveValidString.in("always", "never"),
                    ConfigDef.Importance.MEDIUM,
                    "The names of new tables and columns: always, as written; never, in the database's case for unquoted names. "
                            + "Existing tables and columns are found in any case.")
            .define(
                    BATCH_SIZE,
                    ConfigDef.Type.INT,
                    3000,
                    ConfigDef.Range.atLeast(1),
                    ConfigDef.Importance.MEDIUM,
                    "The largest number of rows sent to the database at once. Unless it is set, loads into PostgreSQL and DuckDB send more.")
            .define(
                    MAX_RETRIES,
                    ConfigDef.Type.INT,
                    10,
                    ConfigDef.Range.atLeast(0),
                    ConfigDef.Importance.MEDIUM,
                    "The number of retries in a row after a temporary failure, before the task fails.")
            .define(
                    RETRY_BACKOFF_MS,
                    ConfigDef.Type.LONG,
                    3000L,
                    ConfigDef.Range.atLeast(0),
                    ConfigDef.Importance.MEDIUM,
                    "The pause before a retry, in milliseconds.")
            .define(
                    FOREIGN_KEY_WAIT_MS,
                    ConfigDef.Type.LONG,
                    20_000L,
                    ConfigDef.Range.atLeast(0),
                    ConfigDef.Importance.LOW,
                    "The time without any new record after which a row that a foreign key refuses becomes a bad record.")
            .define(
                    EXACTLY_ONCE,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    ConfigDef.Importance.MEDIUM,
                    "Whether offsets are stored in the database, in the same transaction as the rows, so that no row is duplicated or lost.")
            .define(
                    FRESHNESS,
                    ConfigDef.Type.BOOLEAN,
                    null,
                    ConfigDef.Importance.LOW,
                    "Whether a pipeline's sink keeps the table millrace_freshness, for the readers of its target. Without it, only in a database server. Needs exactly.once.")
            .define(
                    OFFSETS_TABLE,
                    ConfigDef.Type.STRING,
                    OwnTables.OFFSETS,
                    new ConfigDef.NonEmptyString(),
                    ConfigDef.Importance.LOW,
                    "The table of the offsets of exactly.once. A row holds connector, topic, partition, the next offset,"
                            + " the timestamp of the record before it, the table of the rows, the topic's id, and a digest of the records without a key.")
            .define(
                    OFFSET_RESET,
                    ConfigDef.Type.STRING,
                    "worker",
                    ConfigDef.CaseInsensitiveValidString.in("worker", "earliest"),
                    ConfigDef.Importance.LOW,
                    "Where a partition begins if the database has no offset for it: at the worker's offset, or at its earliest record.")
            .define(
                    IDLE_TIMEOUT_MS,
                    ConfigDef.Type.INT,
                    8_000,
                    ConfigDef.Range.atLeast(0),
                    ConfigDef.Importance.LOW,
                    "The time after which a transaction that waits for its worker is rolled back, so that the locks of a lost"
                            + " worker don't block its successor; 0 for no limit.");

    private SinkSettings() {}
}
