package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.row.NumericMapping;
import dev.millrace.connector.jdbc.source.row.TimestampGranularity;
import dev.millrace.connector.jdbc.source.row.TypeMapping;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** A database with the table {@code t}, on a server with a binary log and with accounts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BinlogFixture {

    private final List<AutoCloseable> opened = new ArrayList<>();
    String url;
    Handle writer;

    ServerProcess server;

    @AfterAll
    void stop() {
        Optional.ofNullable(server).ifPresent(ServerProcess::close);
    }

    @BeforeEach
    void createDatabase() {
        url = server.newDatabase();
        writer = connect(url);
        sql("alter database character set utf8mb4", "create table t (id int primary key, a int, b int)");
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.remove(0).close();
        }
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.add(0, resource);
        return resource;
    }

    Handle connect(String address) {
        return closing(Jdbi.open(address));
    }

    BinlogReader reader(String address) {
        return closing(new BinlogReader(address));
    }

    BinlogReader begin() throws Exception {
        return reader(url).begin();
    }

    BinlogReader resume(BinlogReader last) throws Exception {
        last.log.close();
        BinlogReader next = reader(url);
        assertThat(next.resume(last.log.position())).isNull();
        return next;
    }

    void sql(String... statements) {
        try (Statement statement = writer.getConnection().createStatement()) {
            statement.setEscapeProcessing(false);
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    List<String> texts(String query) {
        return writer.select(query).mapTo(String.class).list();
    }

    /** Sets a variable of the server until the end of the test. */
    void global(String variable, String value) {
        sql("set @" + variable + " = @@global." + variable, "set global " + variable + " = " + value);
        closing(() -> sql("set global " + variable + " = @" + variable));
    }

    /** Takes lines with a column's type and its values, divided by bars. Inserts them, updates each row, and compares with a load. */
    void assertLogEqualsLoad(String lines) throws Exception {
        List<List<String>> columns =
                lines.lines().map(line -> List.of(line.split(" \\| "))).toList();
        sql(
                "set sql_mode = 'ALLOW_INVALID_DATES', time_zone = '+05:30'",
                IntStream.range(0, columns.size())
                        .mapToObj(i -> "c" + i + " " + columns.get(i).get(0))
                        .collect(Collectors.joining(", ", "create table v (id int primary key, n int, ", ")")));
        BinlogReader lossy = reader(url);
        lossy.mapping = new TypeMapping(NumericMapping.BEST_FIT, TimestampGranularity.CONNECT_LOGICAL, ZoneOffset.UTC);
        List<BinlogReader> readers = List.of(begin(), lossy.begin());
        for (int i = 0, id = 0; i < columns.size(); i++) {
            for (String value : columns.get(i).subList(1, columns.get(i).size())) {
                sql("insert into v (id, c" + i + ") values (" + id++ + ", " + value + ")");
            }
        }
        for (String next : List.of("update v set n = 1 order by id", "do 0")) {
            for (BinlogReader reader : readers) {
                assertThat(reader.obstacle("v")).isNull();
                assertEqual(reader.events(Integer.MAX_VALUE), reader.load("v"), columns);
            }
            sql(next);
        }
    }

    private static void assertEqual(List<LogEvent> events, List<Struct> loaded, List<List<String>> columns) {
        assertThat(events).hasOnlyElementsOfType(LogEvent.Change.class).hasSameSizeAs(loaded);
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < loaded.size(); i++) {
            Struct logged = ((LogEvent.Change) events.get(i)).row();
            for (Field field : loaded.get(i).schema().fields()) {
                Object[] values = {loaded.get(i).get(field), logged.get(field.name())};
                if (!Objects.deepEquals(values[0], values[1])
                        || !field.equals(logged.schema().field(field.name()))) {
                    differences.add(
                            columns.get(field.index() - 2).get(0) + " loaded, logged: " + Arrays.deepToString(values));
                }
            }
        }
        assertThat(differences).isEmpty();
    }
}
