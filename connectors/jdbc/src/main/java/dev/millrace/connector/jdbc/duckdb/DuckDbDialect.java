package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.FileUrl;
import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.end.Trait;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** The dialect of DuckDB. Its driver reports no SQLSTATE, so the beginning of a message tells the kind of an error. */
public final class DuckDbDialect implements Dialect {
    /** @param words replace a message that quotes values or lacks the remedy; $0 keeps it */
    private record Known(String pattern, FailureKind kind, String words) {}

    static final String PREFIX = "jdbc:duckdb:";
    private static final long RELEASE_AFTER_MS = 100;
    private static final String LOCKED = "another program has the file $1 open, and DuckDB admits only one; close it";
    private static final String MEMORY = "DuckDB lacks memory; add a setting such as ;memory_limit=4GB to the URL";
    private static final List<Known> ERRORS = List.of(
            new Known("IO .*Could not set lock on file \"(.*?)\".*", FailureKind.LOCKED_FILE, LOCKED),
            new Known("(Conversion|Out of Range) .*", FailureKind.VALUE, "a value can't be converted to its type"),
            new Known("Constraint Error: (Dup|PRIMARY).*", FailureKind.DUPLICATE_KEY, "a unique key has this value"),
            new Known("Constraint Error: Violates.*", FailureKind.FOREIGN_KEY, "the row violates a foreign key"),
            new Known("Constraint Error: NOT NULL.*", FailureKind.NULL, "$0"),
            new Known("Constraint .*", FailureKind.CONSTRAINT, "$0"),
            new Known(".*(Out of Memory|failed to pin block|could not allocate).*", FailureKind.OTHER, MEMORY),
            new Known("Transaction.*onflict.*|" + StagedWriter.NEEDS_MERGE, FailureKind.CONFLICT, "$0"),
            new Known("(Transaction|FATAL|INTERRUPT|IO Error: Could not write).*", FailureKind.TRANSIENT, "$0"),
            new Known("Binder .*as conflict target.*", FailureKind.NO_UNIQUE_KEY, "$0"),
            new Known("Catalog Error: Table with name.*", FailureKind.MISSING_TABLE, "$0"),
            new Known("Binder .*catalog or (schema \".*?\").*", FailureKind.OTHER, "rename the file: $1 has its name"),
            new Known("Permission .*", FailureKind.OTHER, "$0; add ;enable_external_access=true to the URL"),
            new Known(".*Invalid result set", FailureKind.OTHER, "the query fails; run it in DuckDB to see why"),
            new Known("(?s)(?:Invalid Input Error: )?(.*)", FailureKind.OTHER, "$1"));

    @Override
    public String name() {
        return "duckdb";
    }

    @Override
    public @Nullable FileUrl fileUrl(String location) {
        if (!location.startsWith(PREFIX)) {
            return location.matches("(?is)(?!jdbc:).*\\.duckdb") ? new FileUrl(PREFIX, location, "", ';', "") : null;
        }
        DuckDbUrl url = DuckDbUrl.of(location);
        return url.isFile() ? new FileUrl(PREFIX, url.path(), url.settings(), ';', "") : null;
    }

    @Override
    public Set<Trait> traits(String url) {
        return Set.of(Trait.IN_PROCESS, Trait.ONE_WRITER, Trait.REAL_DATES);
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
    public SqlTypes types() {
        return DuckDbTypes.INSTANCE;
    }

    @Override
    public BulkWriter bulkWriter() {
        return new StagedWriter(this);
    }

    @Override
    public int batchRows() {
        return 50_000; // Each statement costs milliseconds.
    }

    @Override
    public Connection connect(Login login) throws SQLException {
        return DuckDbUrl.of(login.url()).connect(login);
    }

    /** For a CSV or Parquet file, DuckDB opens a database in memory, which would lose all rows. */
    @Override
    public List<String> setUp(ZoneId zone, int idleTimeoutMs) {
        String sql = """
                SET TimeZone = '%s'; SET VARIABLE millrace_check = (SELECT CASE
                  WHEN version() < 'v2' THEN error('the installed driver of DuckDB is too old; remove it, or install version 2')
                  WHEN path IS NULL AND database_name <> 'memory' THEN error('the file is no DuckDB database; correct the path')
                END FROM duckdb_databases() WHERE database_name = current_database())""";
        return List.of(sql.formatted(TimeZone.getTimeZone(zone.normalized()).getID()));
    }

    @Override
    public long releaseAfterMs(String url) {
        return DuckDbUrl.of(url).isFile() ? RELEASE_AFTER_MS : 0;
    }

    @Override
    public String withoutCreation(String url) {
        return url + DuckDbUrl.MUST_EXIST;
    }

    @Override
    public boolean isYetToBeCreated(SQLException failure, String url) {
        return DuckDbUrl.of(url).canBeCreated();
    }

    @Override
    public String shown(String url) {
        return Printable.line(PREFIX + DuckDbUrl.of(url).path());
    }

    @Override
    public @Nullable String runningCode(String url) {
        return DuckDbUrl.of(url).runningCode();
    }

    @Override
    public FailureKind kindOf(SQLException failure) {
        return known(firstLine(failure)).kind();
    }

    @Override
    public String explain(SQLException failure, String url) {
        Known known = known(firstLine(failure));
        return Printable.line(firstLine(failure).replaceFirst(known.pattern(), known.words()));
    }

    private static String firstLine(SQLException failure) {
        return String.valueOf(failure.getMessage()).split("\\R", 2)[0];
    }

    private static Known known(String line) {
        return ERRORS.stream()
                .filter(each -> line.matches(each.pattern()))
                .toList()
                .get(0);
    }

    @Override
    public String probe(TableName table, TableColumn column) {
        return storedText(column.type());
    }

    @Override
    public String storedText(ColumnType type) {
        return "SELECT " + reading().asText("v") + " FROM (SELECT CAST(? AS " + type.name() + ") AS v)";
    }

    @Override
    public String exactValue(TableColumn column) {
        return DuckDbValues.isText(column.type()) ? reading().asText(quote(column.name())) : quote(column.name());
    }

    /** A month equals 30 days, and a collation may ignore case. The plain comparison skips row groups. */
    @Override
    public String isSame(TableColumn column) {
        ColumnType type = column.type();
        String same = type.isWholeNumber() || type.isTemporal() ? "%s = %s" : "encode(%s::TEXT) = encode(%s::TEXT)";
        return same.formatted(quote(column.name()), "CAST(? AS " + type.name() + ")");
    }

    /** A checkpoint may number the rows again, so a rowid is valid only within its statement. */
    @Override
    public List<String> rowLocator() {
        return List.of();
    }

    /** A column named rowid hides DuckDB's own. The outer subquery then fails, rather than delete several rows. */
    @Override
    public String deleteOne(TableName table, String where) {
        return "DELETE FROM %1$s WHERE rowid = (SELECT rowid FROM %1$s WHERE rowid = (SELECT rowid FROM %1$s%2$s LIMIT 1))"
                .formatted(quote(table), where);
    }
}
