package dev.millrace.connector.roundtrip;

import dev.millrace.connector.jdbc.MariaDbServer;
import dev.millrace.connector.jdbc.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A database of the test, which it fills and reads with plain SQL. Each table has the columns id and {@link #COLUMN}. */
final class Database implements AutoCloseable {

    static final String COLUMN = "subject";

    enum Product {
        POSTGRESQL("PostgreSQL"),
        MARIADB("MariaDB"),
        SQLITE("SQLite"),
        H2("H2");

        final String title;

        Product(String title) {
            this.title = title;
        }
    }

    private final Product product;
    private final String url;
    private final Connection connection;

    Database(Product product, Path folder) throws SQLException {
        this.product = product;
        this.url = switch (product) {
            case POSTGRESQL -> PostgresServer.newDatabase();
            case MARIADB -> MariaDbServer.newDatabase();
            case SQLITE -> "jdbc:sqlite:" + folder.resolve("types.sqlite") + "?synchronous=off";
            case H2 -> "jdbc:h2:mem:types";
        };
        this.connection = DriverManager.getConnection(url);
        switch (product) {
            case POSTGRESQL -> execute("CREATE TYPE own_enum AS ENUM ('sad', '2')");
            case MARIADB -> execute("ALTER DATABASE CHARACTER SET utf8mb4");
            default -> {}
        }
    }

    Product product() {
        return product;
    }

    String url() {
        return url;
    }

    void create(String table, ColumnType type) throws SQLException {
        execute("CREATE TABLE %s (%s INTEGER PRIMARY KEY, %s %s)"
                .formatted(quoted(table), quoted("id"), quoted(COLUMN), type.sql()));
    }

    void insert(String table, List<Specimen> specimens) throws SQLException {
        for (Specimen specimen : specimens) {
            execute("INSERT INTO %s VALUES (%d, %s)".formatted(quoted(table), specimen.id(), specimen.literal()));
        }
    }

    void drop(String table) throws SQLException {
        execute("DROP TABLE IF EXISTS " + quoted(table));
    }

    /** Returns the values by id, each in a form that is equal for equal values. */
    Map<Integer, Object> read(String table, Kind kind) throws SQLException {
        // MariaDB writes a FLOAT with six digits, and its driver refuses some dates.
        String value = product == Product.MARIADB ? kind.inMariaDb(quoted(COLUMN)) : quoted(COLUMN);
        Map<Integer, Object> values = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT %s, %s FROM %s".formatted(quoted("id"), value, quoted(table)))) {
            while (rows.next()) {
                values.put(rows.getInt(1), kind.comparable(rows, 2));
            }
        }
        return values;
    }

    /** Returns the declared type of a table's column; null without the table. */
    String columnType(String table) throws SQLException {
        String query = switch (product) {
            case POSTGRESQL ->
                "SELECT format_type(atttypid, atttypmod) FROM pg_attribute"
                        + " WHERE attrelid = to_regclass('%s') AND attname = '%s'";
            case MARIADB ->
                "SELECT column_type FROM information_schema.columns"
                        + " WHERE table_schema = DATABASE() AND table_name = '%s' AND column_name = '%s'";
            case SQLITE -> "SELECT type FROM pragma_table_info('%s') WHERE name = '%s'";
            case H2 ->
                "SELECT DATA_TYPE_SQL('PUBLIC', table_name, 'TABLE', dtd_identifier)"
                        + " FROM information_schema.columns WHERE table_name = '%s' AND column_name = '%s'";
        };
        List<String> types = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query.formatted(table, COLUMN))) {
            while (rows.next()) {
                types.add(rows.getString(1));
            }
        }
        return types.isEmpty() ? null : shortName(types.get(0));
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    private static String shortName(String type) {
        return type.toLowerCase(Locale.ROOT)
                .replace(" without time zone", "")
                .replace("character varying", "varchar")
                .replace("binary varying", "varbinary")
                .replace("double precision", "double")
                .replace(", ", ",")
                .replaceAll("int\\(\\d\\d\\)|int\\([2-9]\\)", "int");
    }

    private String quoted(String name) {
        return product == Product.MARIADB ? '`' + name + '`' : '"' + name + '"';
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
