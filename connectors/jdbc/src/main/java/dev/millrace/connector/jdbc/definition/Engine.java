package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

    protected Engine(Dialect dialect, SqlTokens.Syntax syntax) {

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
     * Reads a table, within a transaction.
     *
     * @param table as the catalog names it
     * @param omissions gets the parts that a definition can't hold
     */
    public abstract Found read(Handle handle, TableName table, Omissions omissions);

    /** Reads a table, or nothing of a view. */
    public Found readAny(Handle handle, TableName table, Omissions omissions) throws SQLException {
        return Catalog.find(handle.getConnection(), dialect, table, Catalog.STORED) == null
                ? Found.NOTHING
                : read(handle, table, omissions);
    }

    /** Adds the routines and other objects of these tables' schemas that belong to no table. */
    public void addOthers(Handle handle, Set<String> schemas, Omissions omissions) {}

    /** Returns the schema that a new database has; null in an engine without schemas. */
    public @Nullable String usualSchema() {
        return null;
    }

    /** Returns a table's schema for a definition. */
    public String schemaOf(TableName table) {
        return table.parts().size() > 1
                ? unlessUsual(table.parts().get(table.parts().size() - 2))
                : "";
    }

    protected String unlessUsual(String schema) {
        return usualSchema() == null || schema.equals(usualSchema()) ? "" : schema;
    }

    /** Returns whether the source stores a JSON column as text. MariaDB does, and reports its type as longtext. */
    public static boolean keepsJsonText(@Nullable DefinedTable source, String column) {
        ColumnDefinition definition = source == null ? null : source.columns().get(column);
        return source != null
                && definition != null
                && switch (source.table().engine()) {
                    case "postgresql" -> definition.type().equals("json");
                    case "mysql" -> !definition.type().equals("json");
                    default -> true;
                };
    }

    /** Returns text that no other database has; empty in an engine without schemas. */
    public String databaseId(Handle handle) {
        return "";
    }

    /** Returns text that changes when a table is dropped and created again; empty if the catalog has none. */
    public String tableId(Handle handle, TableName table) {
        return "";
    }

    /** Returns the statements that give a table's successor the grants that DROP TABLE takes. MySQL keeps them itself. */
    public List<String> grants(Handle handle, TableName table) {
        return List.of();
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
        return sql.isEmpty();
    }

    /** Returns the options for a table that can't have its own. */
    public String plainOptions() {
        return "";
    }

    /** Returns whether checks and foreign keys can only be a part of CREATE TABLE. */
    public boolean addsConstraints() {
        return true;
    }

    /** Returns whether a row without its parent is refused. */
    public boolean enforcesForeignKeys(Handle handle) {
        return true;
    }

    public String defaultClause(String expression) {
        return " DEFAULT (" + expression + ")";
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
    public abstract @Nullable String sequenceClause(String column, Sequence sequence, boolean own, List<String> key);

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
    public abstract void moveSequence(
            Handle handle, TableName table, String column, Sequence sequence, LongSummaryStatistics used);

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
            List<String> parts = new ArrayList<>(table.parts());
            parts.set(parts.size() - 1, constraint.name());
            return "DROP INDEX " + dialect.quote(new TableName(parts));
        }
        return "ALTER TABLE " + dialect.quote(table) + " DROP CONSTRAINT " + dialect.quote(constraint.name());
    }

    /** Returns whether a key or a check has refused a row. */
    public boolean isOfConstraint(SQLException failure) {
        return dialect.isDuplicateKey(failure)
                || dialect.isForeignKeyViolation(failure)
                || (String.valueOf(failure.getSQLState()).startsWith("23") && !dialect.isNullViolation(failure));
    }

    /** Returns the views that keep a column from getting another type. */
    public List<String> viewsOn(Handle handle, TableName table, TableColumn column) {
        return List.of();
    }

    /** Gives a column another type, which holds all its values. */
    public abstract void widen(Handle handle, TableName table, TableColumn column, String type);

    /** Removes the default of a nullable column. After DROP DEFAULT, MySQL would demand a value. */
    public void removeDefault(Handle handle, TableName table, TableColumn column) {
        execute(
                handle,
                "ALTER TABLE " + dialect.quote(table) + " ALTER COLUMN " + dialect.quote(column.name())
                        + " SET DEFAULT NULL");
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

    /** Adds the rows of a query, each with a kind and a name. */
    protected static void addAll(Query query, Omissions omissions) {
        query.map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(row -> omissions.add(row.getKey(), row.getValue()));
    }

    protected static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    /** Returns the names in a list of columns; none if it has an expression. A prefix's length and an order are ignored. */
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
