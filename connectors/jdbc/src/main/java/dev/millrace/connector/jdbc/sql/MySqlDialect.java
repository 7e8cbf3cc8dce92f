package dev.millrace.connector.jdbc.sql;

import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** The dialect of MySQL and MariaDB. */
public final class MySqlDialect implements Dialect {

    private static final int NAME_LENGTH_MAX = 64;
    private static final int DECIMAL_PRECISION = 38;

    /** Keys end at 3072 bytes, and a character takes up to four. */
    private static final int KEY_LENGTH = 255;

    /** Settings of the drivers of MariaDB and MySQL whose value is a class to load, or that let the server read files. */
    private static final Set<String> RUNNING_CODE = Set.of(
            "allowlocalinfile",
            "allowloadlocalinfile",
            "allowloadlocalinfileinpath",
            "allowurlinlocalinfile",
            "autodeserialize",
            "queryinterceptors",
            "statementinterceptors",
            "exceptioninterceptors",
            "connectionlifecycleinterceptors",
            "propertiestransform",
            "socketfactory",
            "credentialtype",
            "authenticationplugins",
            "defaultauthenticationplugin",
            "clientinfoprovider",
            "profilereventhandler",
            "logger",
            "parseinfocachefactory",
            "serverconfigcachefactory",
            "queryinfocachefactory",
            "loadbalanceexceptionchecker",
            "haloadbalancestrategy",
            "ha.loadbalancestrategy",
            "ldapserverhostname",
            "clientcertificatekeystoreurl",
            "trustcertificatekeystoreurl");

    /**
     * Errors that may be over soon: locks, deadlocks and conflicts, too many connections, a server that stops or is
     * read-only, a full disk, a statement that was cancelled.
     */
    private static final Set<Integer> TRANSIENT = Set.of(
            1020, 1021, 1040, 1041, 1053, 1114, 1203, 1205, 1206, 1213, 1226, 1290, 1317, 1614, 1836, 1927, 1969, 2006,
            2013, 3024, 3101, 3572, 4031);

    /**
     * Errors outside the classes 22 and 23 that concern one record: a value that its column can't take, a row or packet
     * that is too large, a check constraint, a partition or a view that refuses the row.
     */
    private static final Set<Integer> OF_RECORD =
            Set.of(1118, 1153, 1264, 1265, 1292, 1364, 1366, 1369, 1406, 1411, 1525, 1526, 3819, 4025);

    private static final int DUPLICATE_KEY = 1062;
    private static final int ACCESS_DENIED = 1045;
    private static final int NO_DATABASE = 1049;

    /** MySQL's own driver, if the user has added it to the plugin, else MariaDB's, which speaks to both. */
    @Override
    public List<String> drivers() {
        return List.of("com.mysql.cj.jdbc.Driver", "org.mariadb.jdbc.Driver");
    }

    @Override
    public Access access(String url, ZoneId zone, boolean admin) {
        boolean mySql = url.startsWith("jdbc:mysql:");
        Access access = UrlSettings.of(url, mySql)
                .access(Map.of(
                        "useBulkStmts", "true",
                        "rewriteBatchedStatements", "true",
                        "tcpKeepAlive", "true",
                        "connectTimeout", "10000",
                        "socketTimeout", "300000"));
        // Without it, MariaDB's driver leaves these URLs to MySQL's.
        return mySql
                ? new Access(
                        access.url() + (access.url().contains("?") ? "&" : "?") + "permitMysqlScheme=true",
                        access.properties(),
                        false)
                : access;
    }

    /**
     * Sets the session to UTC, in which no hour comes twice, and the strict mode, in which the server refuses values that
     * don't fit instead of changing them.
     */
    @Override
    public List<String> setUp(ZoneId zone) {
        return List.of(
                "SET SESSION time_zone = '+00:00', innodb_lock_wait_timeout = 4, sql_mode ="
                        + " CONCAT(REPLACE(@@sql_mode, 'NO_BACKSLASH_ESCAPES', ''), ',STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO')");
    }

    /** Only MariaDB 10.3 and later read the comment. MySQL has no such limit, and refuses an empty statement. */
    @Override
    public List<String> limitIdleTransactions(int timeoutMs) {
        long seconds = (timeoutMs + 999L) / 1_000;
        return List.of(
                "SET SESSION wait_timeout = @@wait_timeout /*M!100300 , idle_transaction_timeout = " + seconds + " */");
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
    public boolean schemasAreCatalogs() {
        return true;
    }

    @Override
    public @Nullable String tooLong(String name) {
        return name.length() <= NAME_LENGTH_MAX
                ? null
                : "has " + name.length() + " characters, and MySQL allows " + NAME_LENGTH_MAX;
    }

    /** Unsigned numbers hold more than the JDBC type of their name. TIMESTAMP is a moment, DATETIME a local time. */
    @Override
    public ColumnType existingType(int type, String name, int size, int scale, boolean nullable) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "TINYINT UNSIGNED" ->
                ColumnType.of(ColumnType.Kind.WHOLE_NUMBER, name, SchemaBuilder.int16(), nullable);
            case "SMALLINT UNSIGNED", "MEDIUMINT", "MEDIUMINT UNSIGNED" ->
                ColumnType.of(ColumnType.Kind.WHOLE_NUMBER, name, SchemaBuilder.int32(), nullable);
            case "INT UNSIGNED", "INTEGER UNSIGNED" ->
                ColumnType.of(ColumnType.Kind.WHOLE_NUMBER, name, SchemaBuilder.int64(), nullable);
            case "BIGINT UNSIGNED" -> ColumnType.of(ColumnType.Kind.WHOLE_NUMBER, name, Decimal.builder(0), nullable);
            case "TIMESTAMP" -> ColumnType.of(ColumnType.Kind.TIMESTAMP_WITH_ZONE, name, Timestamp.builder(), nullable);
            case "JSON" -> ColumnType.any(ColumnType.Kind.JSON, name, nullable);
            case "ENUM", "SET" -> ColumnType.any(ColumnType.Kind.ENUM, name, nullable);
            case "YEAR" -> ColumnType.any(ColumnType.Kind.OTHER, name, nullable);
            default -> Dialect.super.existingType(type, name, size, scale, nullable);
        };
    }

    /** MariaDB's JSON is a LONGTEXT. */
    @Override
    public boolean holdsDocuments(ColumnType column) {
        return Dialect.super.holdsDocuments(column) || column.name().equalsIgnoreCase("LONGTEXT");
    }

    /** Sends moments as text: the drivers would convert them to a zone that depends on their settings. */
    @Override
    public Object driverValue(ColumnType column, Object value) {
        if (value instanceof OffsetDateTime time) {
            return Moments.write(Moments.utc(time));
        }
        if (value instanceof OffsetTime time) {
            return time.toLocalTime().toString();
        }
        if (value instanceof LocalDateTime time) {
            return column.kind() == ColumnType.Kind.DATE ? time.toLocalDate().toString() : Moments.write(time);
        }
        return value instanceof LocalDate || value instanceof java.time.LocalTime ? value.toString() : value;
    }

    /** Keys have a collation in which no two texts are equal that differ in case or accents. */
    @Override
    public String columnType(Column column) {
        return switch (ValueType.of(column.type())) {
            case INT8 -> "TINYINT";
            case INT16 -> "SMALLINT";
            case INT32 -> "INT";
            case INT64 -> "BIGINT";
            case FLOAT32 -> "FLOAT";
            case FLOAT64 -> "DOUBLE";
            case BOOLEAN -> "BOOLEAN";
            case STRING ->
                column.key()
                        ? "VARCHAR(" + KEY_LENGTH + ") CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
                        : "LONGTEXT CHARACTER SET utf8mb4";
            case BYTES -> column.key() ? "VARBINARY(" + KEY_LENGTH + ")" : "LONGBLOB";
            case DECIMAL -> "DECIMAL(" + DECIMAL_PRECISION + ", " + column.scale() + ")";
            case DATE -> "DATE";
            case TIME -> "TIME(3)";
            case TIME_MICROS -> "TIME(6)";
            case TIMESTAMP -> "DATETIME(3)";
            // The type TIMESTAMP ends in 2038.
            case TIMESTAMP_MICROS, TIMESTAMP_WITH_ZONE -> "DATETIME(6)";
            case JSON -> "JSON";
        };
    }

    @Override
    public String quote(String name) {
        return '`' + name.replace("`", "``") + '`';
    }

    /** In parentheses, since text columns take no plain default. */
    @Override
    public String literal(Object value) {
        return "(" + Dialect.super.literal(value).replace("\\", "\\\\") + ")";
    }

    @Override
    public String createTable(TableName table, List<Column> columns, ZoneId zone) {
        // Other engines have no transactions.
        return Dialect.super.createTable(table, columns, zone) + " ENGINE=InnoDB";
    }

    @Override
    public String upsert(TableName table, List<String> keys, List<String> others) {
        List<String> changed = others.isEmpty() ? keys.subList(0, 1) : others;
        return insert(table, Stream.concat(keys.stream(), others.stream()).toList()) + " ON DUPLICATE KEY UPDATE "
                + changed.stream()
                        .map(name -> quote(name) + " = VALUES(" + quote(name) + ")")
                        .collect(Collectors.joining(", "));
    }

    @Override
    public boolean isTransient(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return TRANSIENT.contains(failure.getErrorCode())
                || state.startsWith("40")
                || (state.startsWith("08") && !isOfRecord(failure));
    }

    @Override
    public boolean isConflict(SQLException failure) {
        return failure.getErrorCode() == 1213 || failure.getErrorCode() == 1020;
    }

    @Override
    public boolean isOfRecord(SQLException failure) {
        return Dialect.super.isOfRecord(failure)
                || OF_RECORD.contains(failure.getErrorCode())
                || String.valueOf(failure.getSQLState()).startsWith("45"); // SIGNAL in a trigger.
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return failure.getErrorCode() == DUPLICATE_KEY;
    }

    @Override
    public String explain(SQLException failure, String url) {
        if (String.valueOf(failure.getMessage()).contains("RSA public key is not available")) {
            return "MySQL takes the password only encrypted; add sslMode=verify-full to the URL, or sslMode=trust in a trusted network";
        }
        return switch (failure.getErrorCode()) {
            case ACCESS_DENIED -> "wrong user name or password for " + shown(url);
            case NO_DATABASE -> "there is no database at " + shown(url) + "; create it first";
            default ->
                Printable.line(String.valueOf(failure.getMessage())
                        .replaceFirst("^\\(conn=\\d+\\) ", "")
                        .replaceFirst("(?s)entry '.*' for key", "entry for key")
                        .replaceFirst("(?s)value: '.*' for ", "value for ")
                        .replaceFirst("(?s)\nQuery is.*", "")
                        .replaceFirst(" at row \\d+$", ""));
        };
    }
}
