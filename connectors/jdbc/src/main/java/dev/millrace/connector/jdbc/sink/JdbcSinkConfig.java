package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.PrimaryKey;
import dev.millrace.connector.jdbc.sql.RowMaker;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.jdbc.sql.TableNames;
import dev.millrace.connector.values.SettingException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** The settings of the sink, typed and checked against each other. Immutable. */
public final class JdbcSinkConfig {

    /** The effect of a record with a value. */
    enum InsertMode {
        INSERT,
        UPSERT,
        UPDATE
    }

    private final AbstractConfig settings;
    private final String connector;
    private final ConnectionConfig connection;
    private final InsertMode insertMode;
    private final RowMaker.Rules rules;

    /**
     * Reads the settings.
     *
     * @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy
     */
    public JdbcSinkConfig(Map<String, String> properties) {
        this.settings = new AbstractConfig(Settings.DEFINITION, properties, false);
        this.connector = properties.getOrDefault(Settings.NAME, "");
        this.connection = new ConnectionConfig(settings);
        this.insertMode = upper(Settings.INSERT_MODE).equals("MULTI")
                ? InsertMode.INSERT
                : InsertMode.valueOf(upper(Settings.INSERT_MODE));
        this.rules = new RowMaker.Rules(
                tableNames(),
                primaryKey(),
                Set.copyOf(settings.getList(Settings.FIELDS_WHITELIST)),
                declared(),
                deletes(),
                settings.getString(Settings.VALUE_COLUMN),
                settings.getBoolean(Settings.NULL_DEFAULT));
        PrimaryKey.Mode mode = rules.primaryKey().mode();
        if (insertMode != InsertMode.INSERT && mode == PrimaryKey.Mode.NONE) {
            throw new SettingException(
                    Settings.PK_MODE,
                    insertMode.name().toLowerCase(Locale.ROOT)
                            + " needs a primary key: set record_key, record_value or kafka");
        }
        if (deletes() && mode != PrimaryKey.Mode.RECORD_KEY) {
            throw new SettingException(Settings.DELETE_ENABLED, "needs pk.mode=record_key");
        }
        if (exactlyOnce() && connector.isBlank()) {
            throw new SettingException(
                    Settings.NAME, "needed with exactly.once=true: offsets are stored under the connector's name");
        }
    }

    /** Returns the connector's name, under which offsets are stored. */
    String connector() {
        return connector;
    }

    public ConnectionConfig connection() {
        return connection;
    }

    public Dialect dialect() {
        return connection.dialect();
    }

    /** Returns the zone in which moments are stored. */
    public ZoneId zone() {
        return connection.zone();
    }

    /** Returns the zone in which dates are read; UTC keeps them as they are. */
    ZoneId dateZone() {
        return upper(Settings.DATE_TIMEZONE).equals("UTC") ? ZoneOffset.UTC : zone();
    }

    /** Returns the types of tables to write to. */
    Set<String> tableTypes() {
        Set<String> types = settings.getList(Settings.TABLE_TYPES).stream()
                .map(type -> type.strip().toUpperCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
        return types.isEmpty() ? Catalog.WRITABLE : types;
    }

    /** Returns a failure of the database in one line for logs and users. */
    String explain(SQLException failure) {
        return connection.explain(failure);
    }

    InsertMode insertMode() {
        return insertMode;
    }

    RowMaker.Rules rules() {
        return rules;
    }

    boolean autoCreate() {
        return settings.getBoolean(Settings.AUTO_CREATE);
    }

    boolean autoEvolve() {
        return settings.getBoolean(Settings.AUTO_EVOLVE);
    }

    boolean foldsNames() {
        return upper(Settings.QUOTE).equals("NEVER");
    }

    int batchSize() {
        return settings.getInt(Settings.BATCH_SIZE);
    }

    int maxRetries() {
        return settings.getInt(Settings.MAX_RETRIES);
    }

    long retryBackoffMs() {
        return settings.getLong(Settings.RETRY_BACKOFF_MS);
    }

    boolean exactlyOnce() {
        return settings.getBoolean(Settings.EXACTLY_ONCE);
    }

    public TableName offsetsTable() {
        try {
            return TableName.of(settings.getString(Settings.OFFSETS_TABLE), "");
        } catch (IllegalArgumentException e) {
            throw new SettingException(Settings.OFFSETS_TABLE, String.valueOf(e.getMessage()));
        }
    }

    /** Returns 0 for no limit. */
    int idleTimeoutMs() {
        return exactlyOnce() ? settings.getInt(Settings.IDLE_TIMEOUT_MS) : 0;
    }

    private boolean deletes() {
        return settings.getBoolean(Settings.DELETE_ENABLED);
    }

    private String upper(String setting) {
        return settings.getString(setting).toUpperCase(Locale.ROOT);
    }

    private TableNames tableNames() {
        String format = settings.getString(Settings.TABLE_NAME_FORMAT);
        checkTable(Settings.TABLE_NAME_FORMAT, format);
        Map<String, String> mapping = new HashMap<>();
        for (String pair : settings.getList(Settings.TABLES_MAPPING)) {
            int colon = pair.indexOf(':');
            if (colon < 1) {
                throw new SettingException(Settings.TABLES_MAPPING, "'" + pair + "' is not TOPIC:TABLE");
            }
            String table = pair.substring(colon + 1).strip();
            checkTable(Settings.TABLES_MAPPING, table);
            mapping.put(pair.substring(0, colon).strip(), table);
        }
        return new TableNames(format, mapping, settings.getBoolean(Settings.TABLE_NORMALIZE));
    }

    private static void checkTable(String setting, String format) {
        try {
            TableName.of(format, "topic");
        } catch (IllegalArgumentException e) {
            throw new SettingException(setting, String.valueOf(e.getMessage()));
        }
    }

    private PrimaryKey primaryKey() {
        try {
            return new PrimaryKey(
                    PrimaryKey.Mode.valueOf(upper(Settings.PK_MODE)), settings.getList(Settings.PK_FIELDS));
        } catch (IllegalArgumentException e) {
            throw new SettingException(Settings.PK_FIELDS, String.valueOf(e.getMessage()));
        }
    }

    private List<Column> declared() {
        List<Column> columns = new ArrayList<>();
        for (String declaration : settings.getList(Settings.SCHEMALESS_FIELDS)) {
            int colon = declaration.lastIndexOf(':');
            if (colon < 1) {
                throw new SettingException(Settings.SCHEMALESS_FIELDS, "'" + declaration + "' is not NAME:TYPE");
            }
            columns.add(new Column(
                    declaration.substring(0, colon).strip(),
                    type(declaration.substring(colon + 1).strip()),
                    false));
        }
        return columns;
    }

    private static Schema type(String name) {
        String type = name.toLowerCase(Locale.ROOT);
        if (type.matches("decimal\\(\\d{1,4}\\)")) {
            int scale = Integer.parseInt(type.substring("decimal(".length(), type.length() - 1));
            return Decimal.builder(scale).optional().build();
        }
        SchemaBuilder schema =
                switch (type) {
                    case "string" -> SchemaBuilder.string();
                    case "int8" -> SchemaBuilder.int8();
                    case "int16" -> SchemaBuilder.int16();
                    case "int32" -> SchemaBuilder.int32();
                    case "int64" -> SchemaBuilder.int64();
                    case "float32" -> SchemaBuilder.float32();
                    case "float64" -> SchemaBuilder.float64();
                    case "boolean" -> SchemaBuilder.bool();
                    case "date" -> Date.builder();
                    case "time" -> Time.builder();
                    case "timestamp" -> Timestamp.builder();
                    default ->
                        throw new SettingException(
                                Settings.SCHEMALESS_FIELDS,
                                "'" + name
                                        + "' is no type; known are string, int8, int16, int32, int64, float32, float64, boolean,"
                                        + " decimal(SCALE), date, time, timestamp");
                };
        return schema.optional().build();
    }
}
