package dev.millrace.connector.jdbc.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** The dialect of PostgreSQL, and of databases that speak its protocol. */
public final class PostgresDialect implements Dialect {

    /** PostgreSQL cuts longer names silently. */
    private static final int NAME_BYTES_MAX = 63;

    private static final int DECIMAL_PRECISION = 38;

    /** Less than the five seconds that a worker gives a task to stop. A task can't stop while it waits for a lock. */
    private static final String LOCK_TIMEOUT = "4s";

    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);

    /** Settings whose value is a class to load, its argument, or a file to write. */
    private static final Set<String> RUNNING_CODE = Set.of(
            "socketfactory",
            "socketfactoryarg",
            "sslfactory",
            "sslfactoryarg",
            "sslhostnameverifier",
            "sslpasswordcallback",
            "authenticationpluginclassname",
            "connectexecutor",
            "connectexecutorarg",
            "xmlfactoryfactory",
            "loggerfile");

    /**
     * States that may be over soon: conflicts and deadlocks, too little disk or memory, too many connections, a lock that
     * was not free, a server that starts, stops or is a read-only replica, a statement that was cancelled, failed input or
     * output.
     */
    private static final Set<String> TRANSIENT =
            Set.of("55P03", "55006", "57014", "57P01", "57P02", "57P03", "57P05", "25006", "25P03");

    private static final Set<String> TRANSIENT_CLASSES = Set.of("08", "40", "53", "58");

    /**
     * States outside the classes 22 and 23 that concern one record: a value of a type that the column can't take, a trigger
     * or view that refuses the row, a value too large for an index, and two rows with one key in an upsert.
     */
    private static final Set<String> OF_RECORD = Set.of("42804", "42846", "P0001", "44000", "54000", "21000");

    @Override
    public List<String> drivers() {
        return List.of("org.postgresql.Driver");
    }

    /**
     * Sends the rows of a batch in few statements, and text without a type, so that the server reads it as a value of the
     * column's type.
     */
    @Override
    public Access access(String url, ZoneId zone, boolean admin) {
        return UrlSettings.of(url, true)
                .access(Map.of(
                        "reWriteBatchedInserts", "true",
                        "stringtype", "unspecified",
                        "tcpKeepAlive", "true",
                        "socketTimeout", "300",
                        "ApplicationName", "millrace"));
    }

    /** The driver sets the session's zone to the machine's. */
    @Override
    public List<String> setUp(ZoneId zone) {
        // A name such as UTC+2 has the other sign there.
        String name = zone.getRules().isFixedOffset()
                ? "INTERVAL '" + OFFSET.format(zone.getRules().getOffset(Instant.EPOCH)) + "' HOUR TO MINUTE"
                : "'" + zone.getId() + "'";
        return List.of(
                "SET TIME ZONE " + name,
                "SELECT set_config('lock_timeout', '" + LOCK_TIMEOUT
                        + "', false) WHERE current_setting('lock_timeout') = '0'");
    }

    /** A limit of the server, the role or the URL stays. */
    @Override
    public List<String> limitIdleTransactions(int timeoutMs) {
        return List.of("SELECT set_config('idle_in_transaction_session_timeout', '" + timeoutMs + "', false)"
                + " WHERE current_setting('idle_in_transaction_session_timeout', true) = '0'");
    }

    @Override
    public String shown(String url) {
        return Printable.line(UrlSettings.of(url, true).database());
    }

    @Override
    public @Nullable String runningCode(String url) {
        return UrlSettings.first(RUNNING_CODE, url);
    }

    @Override
    public @Nullable String tooLong(String name) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        return bytes <= NAME_BYTES_MAX
                ? null
                : "has " + bytes + " bytes, and PostgreSQL would cut it to " + NAME_BYTES_MAX;
    }

    /** All types that are not listed take text in the form that PostgreSQL reads: uuid, inet, interval, enums, domains. */
    @Override
    public ColumnType existingType(int type, String name, int size, int scale, boolean nullable) {
        if (name.startsWith("_")) {
            return ColumnType.any(ColumnType.Kind.ARRAY, name.substring(1) + "[]", nullable);
        }
        return switch (name) {
            case "json", "jsonb" -> ColumnType.any(ColumnType.Kind.JSON, name, nullable);
            case "timestamptz" ->
                ColumnType.of(
                        ColumnType.Kind.TIMESTAMP_WITH_ZONE,
                        name,
                        org.apache.kafka.connect.data.Timestamp.builder(),
                        nullable);
            case "timetz" ->
                ColumnType.of(
                        ColumnType.Kind.TIME_WITH_ZONE, name, org.apache.kafka.connect.data.Time.builder(), nullable);
            case "text", "citext", "name" ->
                ColumnType.of(ColumnType.Kind.TEXT, name, SchemaBuilder.string(), nullable);
            // Without a size, it holds any number of digits.
            case "numeric" ->
                size > 0 && size <= 1000
                        ? ColumnType.of(type, name, size, scale, nullable)
                        : ColumnType.any(ColumnType.Kind.OTHER, name, nullable);
            case "int2",
                    "int4",
                    "int8",
                    "smallserial",
                    "serial",
                    "bigserial",
                    "float4",
                    "float8",
                    "bool",
                    "varchar",
                    "bpchar",
                    "bytea",
                    "date",
                    "time",
                    "timestamp" -> ColumnType.of(type, name, size, scale, nullable);
            default -> ColumnType.any(ColumnType.Kind.OTHER, name, nullable);
        };
    }

    /** Writes an array as text, which PostgreSQL reads for every type of element. */
    @Override
    public Object array(List<?> elements) {
        StringBuilder text = new StringBuilder("{");
        for (Object element : elements) {
            if (text.length() > 1) {
                text.append(',');
            }
            if (element instanceof List<?> list) {
                text.append(array(list));
            } else if (element == null) {
                text.append("NULL");
            } else {
                String value = element instanceof byte[] bytes
                        ? "\\x" + HexFormat.of().formatHex(bytes)
                        : element instanceof Map ? Json.write(element) : element.toString();
                text.append('"')
                        .append(value.replace("\\", "\\\\").replace("\"", "\\\""))
                        .append('"');
            }
        }
        return text.append('}').toString();
    }

    /** PostgreSQL converts few types for a column, and its messages about values don't name the column. */
    @Override
    public Object driverValue(ColumnType column, Object value) throws RowException {
        Object converted =
                switch (column.kind()) {
                    case BOOLEAN -> value instanceof Number number ? (Object) (number.doubleValue() != 0) : value;
                    case TEXT, ENUM, OTHER -> text(column, value);
                    case BYTES -> value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : value;
                    default -> value;
                };
        Limits.check(column, converted);
        return converted;
    }

    private static Object text(ColumnType column, Object value) throws RowException {
        if (value instanceof byte[]) {
            throw new RowException("is bytes, which a column of type " + column.name() + " can't hold");
        }
        return value instanceof java.time.LocalDateTime time ? Moments.write(time) : value.toString();
    }

    @Override
    public String columnType(Column column) {
        return switch (ValueType.of(column.type())) {
            case INT8, INT16 -> "SMALLINT";
            case INT32 -> "INTEGER";
            case INT64 -> "BIGINT";
            case FLOAT32 -> "REAL";
            case FLOAT64 -> "DOUBLE PRECISION";
            case BOOLEAN -> "BOOLEAN";
            case STRING -> "TEXT";
            case BYTES -> "BYTEA";
            case DECIMAL -> "DECIMAL(" + DECIMAL_PRECISION + ", " + column.scale() + ")";
            case DATE -> "DATE";
            case TIME, TIME_MICROS -> "TIME";
            case TIMESTAMP, TIMESTAMP_MICROS -> "TIMESTAMP";
            case TIMESTAMP_WITH_ZONE -> "TIMESTAMP WITH TIME ZONE";
            case JSON -> "JSONB";
        };
    }

    @Override
    public String literal(Object value) {
        return value instanceof byte[] bytes
                ? "'\\x" + HexFormat.of().formatHex(bytes) + "'"
                : Dialect.super.literal(value);
    }

    @Override
    public boolean upsertsKeyOnce() {
        return true;
    }

    @Override
    public boolean isTransient(SQLException failure) {
        String state = state(failure);
        return TRANSIENT.contains(state) || TRANSIENT_CLASSES.contains(state.substring(0, 2));
    }

    @Override
    public boolean isOfRecord(SQLException failure) {
        return Dialect.super.isOfRecord(failure) || OF_RECORD.contains(state(failure));
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return state(failure).equals("23505");
    }

    private static String state(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || state.length() < 2 ? "HY000" : state;
    }

    @Override
    public String explain(SQLException failure, String url) {
        return switch (state(failure)) {
            case "28P01", "28000" -> "wrong user name or password for " + shown(url);
            case "3D000" -> "there is no database at " + shown(url) + "; create it first";
            case "42P10" ->
                "the table has no primary key or unique constraint on just the columns of pk.fields, which an upsert"
                        + " needs; add one, or set insert.mode=insert";
            default -> Printable.line(message(failure));
        };
    }

    /**
     * Returns the first line without values. Details follow in others; in data exceptions (class 22) a value stands in
     * quotes, which depend on the server's language.
     */
    private static String message(SQLException failure) {
        String message = String.valueOf(failure.getMessage()).replaceFirst("^[A-Z]+: ", "");
        if (state(failure).startsWith("22")) {
            message = message.replaceFirst("(?s):? *[\"«»„“”].*[\"«»„“”]", "");
        }
        int end = message.indexOf('\n');
        return end < 0 ? message : message.substring(0, end);
    }
}
