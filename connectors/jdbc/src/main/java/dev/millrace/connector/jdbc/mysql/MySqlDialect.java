package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.UrlSettings;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.end.Trait;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dialect of MySQL and MariaDB. */
public final class MySqlDialect implements Dialect {

    private static final int NAME_LENGTH_MAX = 64;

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
     * Errors that may be over soon: too many locks or connections, a server that stops or is
     * read-only, a full disk, a statement that was cancelled.
     */
    private static final Set<Integer> TRANSIENT = Set.of(
            1021, 1040, 1041, 1053, 1114, 1203, 1206, 1226, 1290, 1317, 1412, 1614, 1836, 1927, 1969, 2006, 2013, 3024,
            3101, 4031);

    /**
     * Errors outside the classes 22 and 23 that concern one record: a value that its column can't take, a row or packet
     * that is too large, a partition or a view that refuses the row.
     */
    private static final Set<Integer> OF_RECORD =
            Set.of(1118, 1153, 1264, 1265, 1292, 1366, 1369, 1406, 1411, 1416, 1525, 1526);

    private static final int SEVERAL_ROWS = 1242;
    private static final int NO_DATABASE = 1049;

    @Override
    public String name() {
        return "mysql";
    }

    @Override
    public Set<Trait> traits(String url) {
        return Set.of();
    }

    @Override
    public boolean hasZeroDates() {
        return true;
    }

    @Override
    public List<String> aliases() {
        return List.of("mariadb");
    }

    @Override
    public List<String> urlPrefixes() {
        return List.of("jdbc:mysql:", "jdbc:mariadb:");
    }

    @Override
    public Engine engine() {
        return new MySqlEngine(this);
    }

    @Override
    public SourceDialect reading() {
        return new MySqlSourceDialect(types());
    }

    /** Uses MySQL's own driver if the user has added it to the plugin, else MariaDB's, which speaks to both. */
    @Override
    public Connection connect(Login login) throws SQLException {
        String url = login.url();
        boolean mySql = url.startsWith("jdbc:mysql:");
        // Without it, MariaDB's driver leaves these URLs to MySQL's.
        String permission = mySql ? (url.contains("?") ? "&" : "?") + "permitMysqlScheme=true" : "";
        Map<String, String> properties = Map.of(
                "useBulkStmts", "true",
                "rewriteBatchedStatements", "true",
                "tcpKeepAlive", "true",
                "connectTimeout", "10000",
                "socketTimeout", "300000");
        return UrlSettings.of(url + permission, mySql)
                .connect(login, login.driver("com.mysql.cj.jdbc.Driver", "org.mariadb.jdbc.Driver"), properties);
    }

    /**
     * Sets the session to UTC, in which no hour comes twice, and the strict mode, in which the server refuses values that
     * don't fit instead of changing them. It allows the zero dates that old tables hold. A server's sql_select_limit would cut results short.
     */
    @Override
    public List<String> setUp(ZoneId zone, int idleTimeoutMs) {
        // Only MariaDB 10.3 and later read the comment. MySQL has no such limit.
        String limit = " /*M!100300 , idle_transaction_timeout = " + (idleTimeoutMs + 999L) / 1_000 + " */";
        return List.of("SET SESSION time_zone = '+00:00', innodb_lock_wait_timeout = 4,"
                + " sql_select_limit = 18446744073709551615, sql_mode ="
                + " CONCAT(REPLACE(REPLACE(REPLACE(REPLACE(@@sql_mode, 'NO_BACKSLASH_ESCAPES', ''), 'EMPTY_STRING_IS_NULL', ''),"
                + " 'NO_ZERO_DATE', ''), 'NO_ZERO_IN_DATE', ''),"
                + " ',STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO')" + (idleTimeoutMs > 0 ? limit : ""));
    }

    /** A bulk statement has one count for all its rows, which the driver does not pass on. */
    @Override
    public boolean countsRowsOfBatches() {
        return false;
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

    @Override
    public SqlTypes types() {
        return MySqlTypes.INSTANCE;
    }

    @Override
    public String quote(String name) {
        return '`' + name.replace("`", "``") + '`';
    }

    /**
     * Most collations take keys for equal that differ in case, accents or blanks at the end, and any unique key finds the
     * row to update. SQL has no expression that raises an error, so a subquery with two rows keeps one such row from replacing another.
     */
    @Override
    public String upsert(TableName table, List<TableColumn> keys, List<TableColumn> others) {
        List<String> changes = new ArrayList<>();
        for (TableColumn key : keys) {
            String name = quote(key.name());
            String sent = "VALUES(" + name + ")";
            boolean isText = key.type().isText();
            String differs = isText ? "HEX(" + name + ") <> HEX(" + sent + ")" : name + " <> " + sent;
            if (isText || key.primaryKey()) {
                changes.add(name + " = IF(" + (key.primaryKey() ? "" : name + " = " + sent + " AND ") + differs
                        + ", (SELECT 'a' UNION ALL SELECT 'b'), " + name + ")");
            }
        }
        for (TableColumn column : others.isEmpty() && changes.isEmpty() ? keys.subList(0, 1) : others) {
            changes.add(quote(column.name()) + " = VALUES(" + quote(column.name()) + ")");
        }
        return insertRow(table, Stream.concat(keys.stream(), others.stream()).toList()) + " ON DUPLICATE KEY UPDATE "
                + String.join(", ", changes);
    }

    @Override
    public KeylessUpsert keylessUpsert() {
        return KeylessUpsert.ADDS_A_ROW;
    }

    @Override
    public FailureKind kindOf(SQLException failure) {
        int code = failure.getErrorCode();
        FailureKind standard = FailureKind.ofState(failure);
        // A trigger's SIGNAL has the class 45.
        if (OF_RECORD.contains(code) || FailureKind.state(failure).startsWith("45")) {
            return standard.isOfRecord() ? standard : FailureKind.ROW;
        }
        return switch (code) {
            case 1020, 1213 -> FailureKind.CONFLICT;
            case 1205, 3572 -> FailureKind.LOCKED;
            // A missing right, a refused host, an expired password or a locked account.
            case 1044, 1130, 1142, 1143, 1227, 1698, 1820, 1862, 3118, 4151 -> FailureKind.DENIED;
            case 1062 -> FailureKind.DUPLICATE_KEY;
            case SEVERAL_ROWS -> FailureKind.COLLISION;
            case 1216, 1217, 1451, 1452 -> FailureKind.FOREIGN_KEY;
            case 1048, 1364 -> FailureKind.NULL;
            case 3819, 4025 -> FailureKind.CONSTRAINT;
            default -> TRANSIENT.contains(code) ? FailureKind.TRANSIENT : standard;
        };
    }

    @Override
    public String explain(SQLException failure, String url) {
        if (String.valueOf(failure.getMessage()).contains("RSA public key is not available")) {
            return "MySQL takes the password only encrypted; add sslMode=verify-full to the URL, or sslMode=trust in a trusted network";
        }
        return switch (failure.getErrorCode()) {
            case SEVERAL_ROWS ->
                "the row would replace another row, which has the same value in a unique column, or a key that differs only in case,"
                        + " accents or blanks at the end; delete that row, or give the key the collation utf8mb4_nopad_bin (MySQL:"
                        + " utf8mb4_0900_bin)";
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

    /** Returns a type in which only equal texts are equal; utf8mb4_bin ignores blanks at the end. Each server reads one comment. */
    public static String exactText(long length) {
        return "VARCHAR(" + length
                + ") CHARACTER SET utf8mb4 /*M!100202 COLLATE utf8mb4_nopad_bin */ /*!80017 COLLATE utf8mb4_0900_bin */";
    }

    @Override
    public String isSame(TableColumn column) {
        String name = quote(column.name());
        return switch (column.type().kind()) {
            case TEXT -> "CAST(CONVERT(" + name + " USING utf8mb4) AS BINARY) = CAST(? AS BINARY)";
            case PADDED_TEXT -> "CONVERT(" + name + " USING utf8mb4) COLLATE utf8mb4_bin = ?";
            case FLOAT32 -> name + " = CAST(? AS FLOAT)";
            case JSON -> "JSON_EXTRACT(" + name + ", '$') = JSON_EXTRACT(?, '$')";
            default -> name + " = ?";
        };
    }

    /** Indexes serve no expression, so a text needs the plain comparison too. */
    @Override
    public List<String> isValue(TableColumn column) {
        return isKey(column, false);
    }

    @Override
    public String storedText(ColumnType type) {
        String cast = switch (type.kind()) {
            case TEXT, PADDED_TEXT -> "CHAR";
            case TIMESTAMP_WITH_ZONE -> "DATETIME(" + type.scale() + ")";
            default -> type.name();
        };
        return "SELECT CAST(CAST(? AS " + cast + ") AS CHAR)";
    }

    /** The server writes six digits of a FLOAT, and the drivers interpret times, bits and flags. */
    @Override
    public String exactValue(TableColumn column) {
        String name = quote(column.name());
        return switch (column.type().kind()) {
            case FLOAT32 -> name + " + 0e0";
            case BITS, BOOLEAN, WHOLE_NUMBER -> name + " + 0";
            default -> column.type().isTemporal() ? "CAST(" + name + " AS CHAR)" : name;
        };
    }

    @Override
    public List<String> rowLocator() {
        return List.of();
    }

    /** Texts and bytes share the length of an index with their beginnings. MySQL indexes no JSON. */
    @Override
    public List<String> keyIndex(List<TableColumn> key) {
        String length = "(" + MySqlTypes.KEY_BYTES_MAX / MySqlTypes.CHARACTER_BYTES_MAX / key.size() + ")";
        return key.stream()
                .filter(column -> column.type().kind() != ColumnType.Kind.JSON)
                .map(column -> quote(column.name()) + (column.type().name().matches("LONG(TEXT|BLOB)") ? length : ""))
                .toList();
    }
}
