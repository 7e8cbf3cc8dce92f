package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

/** The catalog of one kind of database, and its statements for definitions. Standard SQL is here. */
public abstract class Engine {

    /** The parts of a table that its catalog has. */
    public record Found(String options, List<ColumnDefinition> columns, List<Constraint> constraints) {

        public static final Found NOTHING = new Found("", List.of(), List.of());
    }

    protected final Dialect dialect;
    protected final SqlTokens.Syntax syntax;
    private final Pattern options;

    protected Engine(Dialect dialect, SqlTokens.Syntax syntax) {
        this(dialect, syntax, Pattern.compile(""));
    }

    /** @param options matches the options of a table that a copy may get */
    protected Engine(Dialect dialect, SqlTokens.Syntax syntax, Pattern options) {
        this.options = options;
        this.dialect = dialect;
        this.syntax = syntax;
    }

    public String name() {
        return dialect.name();
    }

    public Dialect dialect() {
        return dialect;
    }

    public Fragments fragments() {
        return new Fragments(syntax);
    }

    /**
     * Returns a query for a table's columns in their order, with the parts of {@link TableColumn} and the type as its
     * declaration. The parameters are the table's schema or null, and its name. Drivers tell too little about types.
     */
    public abstract String columnsQuery();

    /**
     * Returns a query for all foreign keys, with a row for each column in the key's order: a name that tells the keys apart;
     * schema, table and column of the child; the same of the parent; and the two flags of {@link ForeignKey}.
     */
    public abstract String foreignKeysQuery();

    /** Returns a query for schema and name of the tables in which the database keeps its own indexes, or null. */
    public @Nullable String shadowTablesQuery() {
        return null;
    }

    /** Returns a query for schema and name of each partition or inheriting table, and then of its parent; or null. */
    public @Nullable String childTablesQuery() {
        return null;
    }

    /**
     * Reads a table, within a transaction.
     *
     * @param table as the catalog names it
     * @param omissions gets the parts that a definition can't hold
     */
    public abstract Found read(Handle handle, TableName table, Omissions omissions);

    /** Returns the columns of a table's primary key, in that key's order. */
    public List<String> primaryKey(Handle handle, TableName table) {
        return handle.queryMetadata(metadata -> metadata.getPrimaryKeys(catalog(table), schema(table), table.table()))
                .map((row, context) -> Map.entry(row.getInt("KEY_SEQ"), row.getString("COLUMN_NAME")))
                .withStream(parts -> parts.sorted(Map.Entry.comparingByKey())
                        .map(Map.Entry::getValue)
                        .toList());
    }

    /** Returns the tables that a table's foreign keys refer to. */
    public List<TableName> parents(Handle handle, TableName table) {
        String schema = dialect.schemasAreCatalogs() ? "PKTABLE_CAT" : "PKTABLE_SCHEM";
        return handle.queryMetadata(metadata -> metadata.getImportedKeys(catalog(table), schema(table), table.table()))
                .map((row, context) -> TableName.in(
                        table.schema() == null ? null : row.getString(schema), row.getString("PKTABLE_NAME")))
                .list();
    }

    /** Returns the names of a table's indexes, each with the columns in which it keeps all rows apart. */
    public Map<String, Set<String>> indexes(Handle handle, TableName table) throws SQLException {
        Map<String, Set<String>> indexes = new HashMap<>();
        DatabaseMetaData metadata = handle.getConnection().getMetaData();
        try (ResultSet rows = metadata.getIndexInfo(catalog(table), schema(table), table.table(), false, true)) {
            while (rows.next()) {
                Set<String> columns =
                        indexes.computeIfAbsent(String.valueOf(rows.getString("INDEX_NAME")), name -> new HashSet<>());
                if (!rows.getBoolean("NON_UNIQUE") && rows.getString("FILTER_CONDITION") == null) {
                    columns.add(String.valueOf(rows.getString("COLUMN_NAME")));
                }
            }
        }
        return indexes;
    }

    /** Returns whether a deferrable unique key has just these columns. An upsert can't use such a key. */
    public boolean hasDeferrableKey(Handle handle, TableName table, List<String> columns) {
        return false;
    }

    private @Nullable String catalog(TableName table) {
        return dialect.schemasAreCatalogs() ? table.schema() : null;
    }

    private @Nullable String schema(TableName table) {
        return dialect.schemasAreCatalogs() ? null : table.schema();
    }

    /** Returns the schemas that have no tables of users, in lower case. */
    public Set<String> systemSchemas() {
        return Set.of("information_schema");
    }

    /** Returns whether a child table only stores rows for its parent, and is none of the user's. */
    public boolean isChunk(TableName child) {
        return false;
    }

    /** Adds the routines and other objects of a schema that belong to no table. */
    public void addOthers(Handle handle, String schema, Omissions omissions) {}

    /** Returns the schema that a new database has; null in an engine without schemas. */
    public @Nullable String usualSchema() {
        return null;
    }

    /** Returns a table's schema for a definition. */
    public String schemaOf(TableName table) {
        return unlessUsual(Objects.toString(table.schema(), ""));
    }

    protected String unlessUsual(String schema) {
        return usualSchema() == null || schema.equals(usualSchema()) ? "" : schema;
    }

    /** Returns whether a column of documents with this declared type stores their text unchanged. */
    public boolean keepsJsonText(String type) {
        return true;
    }

    /** Returns whether the default of a JSON column may be the text of a document. */
    public boolean takesJsonDefaults() {
        return true;
    }

    /** Returns the condition that a column has another value than its default. Some types, such as JSON, have no comparison. */
    public String differsFromDefault(ColumnDefinition column, String constant) {
        return "CAST(%s AS VARCHAR) IS DISTINCT FROM CAST(CAST(%s AS %s) AS VARCHAR)"
                .formatted(dialect.quote(column.name()), constant, column.type());
    }

    /** Returns text that no other database has; empty if several servers may have this one. */
    public String databaseId(Handle handle) {
        return "";
    }

    /** Returns text that changes when a table is dropped and created again; empty if the catalog has none. */
    public String tableId(Handle handle, TableName table) {
        return "";
    }

    /** Returns facts about a table that no change of rows affects. If one ceases to hold, a statement may have changed or hidden rows. */
    public List<String> tableFacts(Handle handle, TableName table) throws SQLException {
        return handle.select("SELECT * FROM " + dialect.quote(table) + " WHERE 1 = 0")
                .scanResultSet((result, context) -> {
                    try (context) {
                        ResultSetMetaData columns = result.get().getMetaData();
                        List<String> facts = new ArrayList<>();
                        for (int i = 1; i <= columns.getColumnCount(); i++) {
                            facts.add(columns.getColumnName(i) + " " + columns.getColumnTypeName(i) + " "
                                    + columns.getPrecision(i) + " " + columns.getScale(i));
                        }
                        return facts;
                    }
                });
    }

    /** Returns the right that the user lacks to create a table, as GRANT names it; nothing if the catalog does not tell. */
    public Optional<String> lackedRightToCreate(Handle handle, TableName table) {
        return Optional.empty();
    }

    /** Returns a column's type with all else that makes it hold more values. */
    public String wholeType(ColumnDefinition column, String tableOptions) {
        return column.type();
    }

    public boolean columnsIgnoreCase() {
        return false;
    }

    /** Returns whether text is harmless as the options of a table. */
    public boolean areOptions(String sql) {
        return options.matcher(sql).matches();
    }

    /** Returns the options for a table that can't have its own. */
    public String plainOptions() {
        return "";
    }

    /** Returns whether ALTER TABLE adds checks and keys. If not, CREATE TABLE has the checks, and enforced foreign keys are left out. */
    public boolean addsConstraints() {
        return true;
    }

    /** Returns whether a row without its parent is refused. */
    public boolean enforcesForeignKeys(Handle handle) {
        return true;
    }

    /**
     * Returns a CREATE TABLE statement.
     *
     * @param keys the columns of the primary key, in its order
     * @param zone in which default values that are moments are stored
     */
    public String createTable(TableName table, List<Column> columns, List<Column> keys, ZoneId zone)
            throws ValueException {
        StringJoiner items = new StringJoiner(", ", " (", ")");
        for (Column column : columns) {
            items.add(definition(column, keys, zone));
        }
        if (!keys.isEmpty()) {
            items.add("PRIMARY KEY ("
                    + dialect.list(keys.stream().map(Column::name).toList()) + ")");
        }
        return "CREATE TABLE IF NOT EXISTS " + dialect.quote(table) + items + tableOptions();
    }

    /** Returns the end of each CREATE TABLE statement. */
    public String tableOptions() {
        return "";
    }

    /** Returns an ALTER TABLE statement. */
    public String addColumn(TableName table, Column column, ZoneId zone) throws ValueException {
        return "ALTER TABLE " + dialect.quote(table) + " ADD COLUMN " + definition(column, List.of(), zone);
    }

    /**
     * Returns a column's definition. A required field with a default fills the existing rows, as a reader of the record's
     * schema would.
     */
    private String definition(Column column, List<Column> keys, ZoneId zone) throws ValueException {
        String type = dialect.types().declaration(column, keys);
        String definition = dialect.quote(column.name()) + " " + type;
        if (column.nullable()) {
            return definition;
        }
        try {
            Object value = defaultValue(column, type, zone);
            return definition
                    + (value == null ? "" : " DEFAULT " + dialect.types().literal(value)) + " NOT NULL";
        } catch (ValueException e) {
            throw e.in(column.name());
        }
    }

    private static @Nullable Object defaultValue(Column column, String type, ZoneId zone) throws ValueException {
        Object given = column.type().defaultValue();
        if (ValueText.isNested(given)) {
            return new JsonWriter(ValueText.COMPACT).text(column.type(), given);
        }
        Object value = ConnectValues.toJava(column.type(), given);
        if (value instanceof Instant || value instanceof LocalDateTime) {
            return SqlText.of(Times.toLocalTimestamp(value, zone));
        }
        if (value instanceof Duration) {
            return type.equals("INTERVAL") ? value : given;
        }
        boolean isText = value instanceof Temporal || (value instanceof Number && Numbers.notFinite(value) != null);
        return isText && value != null ? ValueText.plain(ZoneOffset.UTC).of(null, value) : value;
    }

    public String defaultClause(String expression) {
        return " DEFAULT (" + expression + ")";
    }

    /** Returns the clause that lets a column of a declared type be null, where it needs one. */
    public String nullClause(String type) {
        return "";
    }

    public String currentTimestamp() {
        return "CURRENT_TIMESTAMP";
    }

    /** Returns the type for text in a unique or foreign key; null if the usual one will do. It can grow until the key is added. */
    public @Nullable String indexedText(long length) {
        return null;
    }

    /** Returns the longest text that an index takes whole; null if it takes any. */
    public @Nullable String longestIndexedText() {
        return null;
    }

    /** Returns a column as a part of an index that need not be unique. */
    public String indexPart(TableColumn column) {
        return dialect.quote(column.name());
    }

    /**
     * Returns the clause that numbers new rows; null if this column can't have one.
     *
     * @param own whether the sequence is of this engine, and keeps its name
     * @param key the table's primary key
     */
    public @Nullable String sequenceClause(String column, Sequence sequence, boolean own, List<String> key) {
        return null;
    }

    /** Returns the text after the last column of the primary key. */
    public String keySuffix(Sequence own) {
        return "";
    }

    /**
     * Renames the composite types whose source has other attributes, and the types that contain them, so that they can be created again.
     *
     * @param ownTypes the types that may be renamed, by {@link #typeName}
     */
    public void setTypesAside(Handle handle, ColumnDefinition column, Set<String> ownTypes) {}

    /** Returns whether a column still has the type that it was made with, which {@link #setTypesAside} may have renamed. */
    public boolean isSameType(String made, String present) {
        return made.equals(present);
    }

    /** Returns the name of a user type with its schema. Takes its identifier, or that name. */
    public String typeName(Handle handle, String type) {
        return type;
    }

    /** Creates the types that a column needs, unless they exist. Returns the names of the new ones. */
    public List<String> createTypes(Handle handle, ColumnDefinition column) {
        return List.of();
    }

    /** Returns the statement that creates a sequence before its table; null if its clause does. */
    public @Nullable String createSequence(Sequence own) {
        return null;
    }

    /** Returns the statement that gives a sequence to its column; null if none is needed. */
    public @Nullable String attachSequence(TableName table, String column, Sequence own) {
        return null;
    }

    /** Moves a column's sequence past these numbers, unless it is there. */
    public void moveSequence(
            Handle handle, TableName table, String column, Sequence sequence, LongSummaryStatistics used) {}

    /**
     * Adds a label to a type if that is one of these enums and lacks it. Returns whether it has.
     *
     * @param ofSource the types of the source's column, which tell the label's place
     */
    public boolean addLabel(
            Handle handle, String type, String label, Set<String> ownTypes, List<ColumnDefinition.UserType> ofSource) {
        return false;
    }

    /**
     * Runs the statement that adds a foreign key.
     *
     * @param orphans a query for a row that breaks it
     */
    public void addForeignKey(Handle handle, String statement, String orphans) {
        execute(handle, statement);
    }

    /** Returns the statement that drops a constraint. */
    public String drop(TableName table, Constraint constraint) {
        if (constraint.kind() == Constraint.Kind.UNIQUE_INDEX || !addsConstraints()) {
            return "DROP INDEX " + dialect.quote(TableName.in(table.schema(), constraint.name()));
        }
        return "ALTER TABLE " + dialect.quote(table) + " DROP CONSTRAINT " + dialect.quote(constraint.name());
    }

    /**
     * Gives tables the columns, keys and rows of their staging tables, and keeps their indexes, grants, triggers and views. Readers must see each table as
     * before or as after. It can be repeated.
     */
    public void refill(Handle handle, List<Refill> refills) throws SQLException {
        for (Refill refill : refills) {
            new RefillAlteration(this, handle, refill).run("DELETE FROM ", "");
            execute(handle, refill.copy(dialect, refill.table(), "OVERRIDING SYSTEM VALUE"));
        }
    }

    /** Returns a statement that keeps a new staging table from the database's subscribers, which lack that table. */
    public Optional<String> unpublishing(TableName staging) {
        return Optional.empty();
    }

    /** Gives a column another type, which holds all its values. If the database refuses, the column stays as it is. */
    public void widen(Handle handle, TableName table, TableColumn column, String type) {
        execute(handle, alter(table, column.name()) + " SET DATA TYPE " + type);
    }

    /** Removes the padding of decimals of any scale if their new type is text. It would keep later changes from finding their rows. */
    protected void trimZeros(Handle handle, TableName table, TableColumn column, String type) {
        ColumnType former = column.type();
        boolean isPadded = former.kind() == ColumnType.Kind.DECIMAL && former.scale() >= ColumnType.UNDECLARED_SCALE;
        if (isPadded && dialect.types().existing(type).isText()) {
            execute(handle, trimming(table, column));
        }
    }

    /** Returns the update that removes the zeros after the point, for texts that all have one. */
    protected String trimming(TableName table, TableColumn column) {
        return "UPDATE %s SET %2$s = TRIM(TRAILING '.' FROM TRIM(TRAILING '0' FROM %2$s))"
                .formatted(dialect.quote(table), dialect.quote(column.name()));
    }

    /** Completes a {@link #widen} that may have been cut off between two commits. The column is as the catalog has it now. */
    public void finishWidening(Handle handle, TableName table, TableColumn column) {}

    /** Returns a statement that removes NOT NULL from a column. */
    public String allowNull(Handle handle, TableName table, String column) {
        return alter(table, column) + " DROP NOT NULL";
    }

    /** Removes the default of a nullable column. After DROP DEFAULT, MySQL would demand a value. */
    public void removeDefault(Handle handle, TableName table, TableColumn column) {
        execute(handle, alter(table, column.name()) + " SET DEFAULT NULL");
    }

    protected String alter(TableName table, String column) {
        return "ALTER TABLE " + dialect.quote(table) + " ALTER COLUMN " + dialect.quote(column);
    }

    /** Returns the end of the statement for an index that serves {@link Dialect#isSame}, and refuses no value. */
    public String searchIndex(TableColumn column) {
        return "(" + indexPart(column) + ")";
    }

    /** Runs a statement in which a question mark is no parameter. */
    public static void execute(Handle handle, String sql) {
        try (Statement statement = handle.getConnection().createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        } catch (SQLException e) {
            throw new ConnectionException(e);
        }
    }

    /** Returns the first column of a query's rows. */
    protected static List<String> texts(Handle handle, String query, @Nullable Object... parameters) {
        return handle.select(query, parameters)
                .map((row, context) -> text(row, 1))
                .list();
    }

    /** Returns the first value of a query; empty text for null, or without a row. */
    protected static String value(Handle handle, String query, @Nullable Object... parameters) {
        return texts(handle, query, parameters).stream().findFirst().orElse("");
    }

    /** Adds the rows of a query, each with a kind and a name. */
    protected static void addAll(Query query, Omissions omissions) {
        query.map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(row -> omissions.add(row.getKey(), row.getValue()));
    }

    protected static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    /** Returns the contents of a statement's parentheses. */
    protected List<String> lists(String sql) {
        return SqlTokens.of(sql, syntax).stream()
                .filter(SqlTokens.Token::isGroup)
                .map(SqlTokens.Token::inside)
                .toList();
    }

    /** Returns the names in a list of columns; none if it has an expression. A prefix's length and an order are ignored. */
    @SuppressWarnings("MixedMutabilityReturnType")
    protected List<String> plainColumns(String list) {
        List<String> names = new ArrayList<>();
        for (String item : SqlTokens.items(list, syntax)) {
            List<Token> tokens = SqlTokens.of(item, syntax);
            if (tokens.isEmpty()
                    || tokens.get(0).isGroup()
                    || !tokens.stream().skip(1).allMatch(token -> token.text().matches("(?i)ASC|DESC|\\(\\d+\\)"))) {
                return List.of();
            }
            names.add(tokens.get(0).name());
        }
        return names;
    }
}
