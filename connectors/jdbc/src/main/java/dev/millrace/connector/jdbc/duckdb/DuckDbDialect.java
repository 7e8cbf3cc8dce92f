package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.FileUrl;
import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.Library;
import java.io.File;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** The dialect of DuckDB. Its driver reports no SQLSTATE, so the beginning of a message tells the kind of an error. */
public final class DuckDbDialect implements Dialect {
    /** @param words replace a message that quotes values or lacks the remedy; $0 keeps it */
    private record Known(String pattern, FailureKind kind, String words) {}

    static final String PREFIX = "jdbc:duckdb:";

    /** Older drivers can't read the files of DuckDB 2, and may take an error for the end of a result. The pom has the same version. */
    static final Library DRIVER = new Library(
            "org.duckdb:duckdb_jdbc:2.0.1.0",
            "3f55cea5cac918c8b4f0519be019f2323fffbdc482dfcd5f73f54189ba9ad5ce",
            "org.duckdb.DuckDBDriver");

    /** DuckDB's own defaults take most of the machine, download extensions, read any file, and make files that DuckDB 1 can't open. */
    static final Map<String, String> DEFAULTS = Map.of(
            "memory_limit", "1GB",
            "threads", Integer.toString(Math.min(4, (Runtime.getRuntime().availableProcessors() + 1) / 2)),
            "autoinstall_known_extensions", "false",
            "enable_external_access", "false",
            "storage_compatibility_version", "v1.0.0",
            "checkpoint_threshold", "32MB",
            "jdbc_stream_results", "true");

    private static final String HARMLESS = "(?i)|(memory_limit|threads|access_mode|storage_compatibility_version"
            + "|checkpoint_threshold|max_temp_directory_size|jdbc_stream_results)=.*"
            + "|(autoinstall_known_extensions|enable_external_access)=false";

    private static final long RELEASE_AFTER_MS = 100;
    private static final String LOCKED = "another program has the file $1 open, and DuckDB admits only one; close it";
    private static final String UNFIT = "(Conversion |Out of Range |.*Exception: (long overflow|Value out of)).*";
    private static final String MEMORY = "DuckDB lacks memory; add a setting such as ;memory_limit=4GB to the URL";
    private static final List<Known> ERRORS = List.of(
            new Known("IO .*Could not set lock on file \"(.*?)\".*", FailureKind.LOCKED_FILE, LOCKED),
            new Known(UNFIT, FailureKind.VALUE, "a value can't be converted to its type"),
            new Known("Constraint Error: (Dup|PRIMARY).*", FailureKind.DUPLICATE_KEY, "a unique key has this value"),
            new Known("Constraint Error: Violates.*", FailureKind.FOREIGN_KEY, "the row violates a foreign key"),
            new Known("Constraint Error: NOT NULL.*", FailureKind.NULL, "$0"),
            new Known("Constraint .*", FailureKind.CONSTRAINT, "$0"),
            new Known(".*(Out of Memory|failed to pin block|could not allocate).*", FailureKind.OTHER, MEMORY),
            new Known("Transaction.*onflict.*", FailureKind.CONFLICT, "$0"),
            new Known("(Transaction|FATAL|INTERRUPT|IO Error: Could not write).*", FailureKind.TRANSIENT, "$0"),
            new Known("Binder .*as conflict target.*", FailureKind.NO_UNIQUE_KEY, "$0"),
            new Known("Catalog Error: Table with name.*", FailureKind.MISSING_TABLE, "$0"),
            new Known("Binder .*catalog or (schema \".*?\").*", FailureKind.OTHER, "rename the file: $1 has its name"),
            new Known("Permission .*", FailureKind.OTHER, "$0; add ;enable_external_access=true to the URL"),
            new Known(".*Invalid result set", FailureKind.OTHER, "the query fails; run it in DuckDB to see why"));

    @Override
    public String name() {
        return "duckdb";
    }

    @Override
    public @Nullable FileUrl fileUrl(String location) {
        if (!location.startsWith(PREFIX)) {
            return location.matches("(?is)(?!jdbc:).*\\.duckdb") ? new FileUrl(PREFIX, location, "", ';', "") : null;
        }
        // Neither a database in memory is a file, nor one such as md:shop, which needs an extension.
        boolean isFile = !path(location).matches("(?s)|:memory:.*|\\w{2,}:.*");
        return isFile ? new FileUrl(PREFIX, path(location), location.replaceFirst("[^;?]*", ""), ';', "") : null;
    }

    private static String path(String url) {
        return url.split("[;?]", 2)[0].replaceFirst(PREFIX, "").trim();
    }

    @Override
    public Engine engine() {
        return new DuckDbEngine(this);
    }

    @Override
    public SourceDialect reading() {
        return new DuckDbSourceDialect(types());
    }

    @Override
    public boolean altersInTransactions() {
        return true;
    }

    @Override
    public SqlTypes types() {
        return DuckDbTypes.INSTANCE;
    }

    @Override
    public BulkWriter bulkWriter() {
        return new DuckDbWriter(this);
    }

    @Override
    public boolean isColumnStore() {
        return true;
    }

    @Override
    public Connection connect(Login login) throws SQLException {
        DRIVER.require(DuckDbDialect.class);
        String url = login.url();
        File file = new File(path(url));
        if (fileUrl(url) != null && !file.exists() && !(login.mayCreate() && FileUrl.canBeCreated(file))) {
            throw new SQLException("there is no file " + file + "; correct the path, or create its folder");
        }
        Map<String, String> properties = new HashMap<>(DEFAULTS);
        if (file.isFile() && !file.canWrite()) {
            properties.put("access_mode", "READ_ONLY");
        }
        return login.open(login.driver(DRIVER.className()), url, properties);
    }

    /** For a CSV or Parquet file, DuckDB opens a database in memory, which would lose all rows. */
    @Override
    public List<String> setUp(ZoneId zone, int idleTimeoutMs) {
        String sql = """
                SET disabled_compression_methods = 'dictionary'; -- Trying it takes half of a checkpoint. A URL can't set this.
                SET TimeZone = '%s'; SET VARIABLE millrace_check = (SELECT CASE
                  WHEN version() < 'v2' THEN error('the installed driver of DuckDB is too old; remove it, or install version 2')
                  WHEN path IS NULL AND database_name <> 'memory' THEN error('the file is no DuckDB database; correct the path')
                END FROM duckdb_databases() WHERE database_name = current_database())""";
        return List.of(sql.formatted(TimeZone.getTimeZone(zone.normalized()).getID()));
    }

    @Override
    public long releaseAfterMs(String url) {
        return fileUrl(url) != null ? RELEASE_AFTER_MS : 0;
    }

    @Override
    public Object dataVersion(Connection connection, String url) {
        return List.of(new File(path(url)).lastModified(), new File(path(url) + ".wal").length());
    }

    @Override
    public @Nullable String runningCode(String url) {
        for (String setting : url.replaceFirst("[^;?]*", "").split("[;?]", -1)) {
            if (!setting.trim().matches(HARMLESS)) {
                return setting.split("=", 2)[0];
            }
        }
        int colon = path(url).indexOf(':');
        return fileUrl(url) != null || colon <= 0 ? null : path(url).substring(0, colon + 1);
    }

    @Override
    public FailureKind kindOf(SQLException failure) {
        return failure.getSQLState() == null ? known(failure).kind() : FailureKind.ofState(failure);
    }

    @Override
    public String explain(SQLException failure, String url) {
        return Printable.line(known(failure).words());
    }

    private static Known known(SQLException failure) {
        String line = String.valueOf(failure.getMessage()).split("\\R", 2)[0];
        for (Known each : ERRORS) {
            if (line.matches(each.pattern())) {
                return new Known(each.pattern(), each.kind(), line.replaceFirst(each.pattern(), each.words()));
            }
        }
        return new Known("", FailureKind.OTHER, line.replace("Invalid Input Error: ", ""));
    }

    @Override
    public String probe(TableName table, TableColumn column) {
        return storedText(column.type());
    }

    @Override
    public String exactValue(TableColumn column) {
        return DuckDbTypes.isText(column.type()) ? reading().asText(quote(column.name())) : quote(column.name());
    }

    @Override
    public String isSame(TableColumn column) {
        String value = "CAST(? AS " + column.type().name() + ")";
        return exact(column, quote(column.name())) + " = " + exact(column, value);
    }

    /** Returns SQL by which only the very same values are equal. A month equals 30 days, and a collation may ignore case. */
    static String exact(TableColumn column, String value) {
        return column.type().isWholeNumber() || column.type().isTemporal() ? value : "encode(" + value + "::TEXT)";
    }
}
