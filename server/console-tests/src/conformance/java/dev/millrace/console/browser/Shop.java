package dev.millrace.console.browser;

import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The files of a pipeline that mirrors two tables, and passes one of them through a job. */
record Shop(Path folder) {

    static Shop create(Path folder, String name, boolean follows) throws Exception {
        var shop = new Shop(Files.createDirectories(folder).toAbsolutePath());
        shop.execute("source.db", """
                CREATE TABLE orders (id int PRIMARY KEY, item text); INSERT INTO orders VALUES (1, 'tea'), (2, 'jam');
                CREATE TABLE customers (id int PRIMARY KEY, name text); INSERT INTO customers VALUES (1, 'Ada')""");
        Files.writeString(folder.resolve("pipeline.yaml"), """
                name: %1$s
                sources:
                  %1$sdb: {url: "jdbc:sqlite:source.db?busy_timeout=%3$d", mirror: true, follow: %2$s}
                jobs:
                  pick: {source: Pick.java}
                sinks:
                  report: {url: "jdbc:sqlite:target.db"}
                """.formatted(name, follows, Patience.LIMIT_MS));
        Files.writeString(folder.resolve("Pick.java"), """
                import dev.millrace.streams.*;

                public class Pick implements Job {
                    record Order(long id, String item) {}

                    public Topology build(JobContext context) {
                        var builder = new StreamsBuilder();
                        builder.table("%1$sdb.orders", Order.class, Order::id)
                                .filter((id, order) -> !order.item().equals("nothing")).toStream().to("%1$s_picked");
                        return builder.build();
                    }
                }
                """.formatted(name));
        return shop;
    }

    void edit(String file, String before, String after) throws IOException {
        Files.writeString(
                folder.resolve(file), Files.readString(folder.resolve(file)).replace(before, after));
    }

    Connection open(String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:sqlite:" + folder.resolve(database) + "?busy_timeout=" + Patience.LIMIT_MS);
    }

    void execute(String database, String sql) throws SQLException {
        try (var connection = open(database);
                var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    /** Returns a column of the target. */
    List<String> column(String table, String column) throws SQLException {
        try (var connection = open("target.db");
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT " + column + " FROM " + table + " ORDER BY 1")) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    void awaitLoad(String name) {
        await().ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> column("customers", "name").size() == 1
                        && column(name + "_picked", "item").size() == 2);
    }
}
