package dev.millrace.connector.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.ProcessStarts;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads tables that are larger than the heap, in a JVM that ends at the first lack of memory. */
@Tag("long")
class SourceMemoryTest {

    private static final int TASKS = 12;

    /** The drivers of the servers each have their own way to stream a result. */
    static Stream<TestDatabase> databases() {
        List<TestDatabase> embedded = List.of(TestDatabase.H2, TestDatabase.SQLITE, TestDatabase.DUCKDB);
        return Stream.concat(Stream.of(TestDatabase.POSTGRESQL, TestDatabase.MARIADB), Sample.of(1, embedded).stream());
    }

    @ParameterizedTest
    @MethodSource("databases")
    void stays_within_a_small_heap(TestDatabase kind, @TempDir Path folder) throws IOException {
        // H2's own compaction reads whole chunks, whose size follows from the heap of the JVM that has written them.
        String embedded = "jdbc:h2:" + folder + "/wide;CACHE_SIZE=1024;AUTO_COMPACT_FILL_RATE=0";
        assertStaysWithinHeap(kind, kind == TestDatabase.H2 ? embedded : kind.newDatabase());
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void stays_within_a_small_heap_with_an_h2_server() throws IOException {
        try (H2Server server = H2Server.start()) {
            assertStaysWithinHeap(
                    TestDatabase.H2, "jdbc:h2:tcp://127.0.0.1:" + server.port + "/mem:wide;DB_CLOSE_DELAY=-1");
        }
    }

    private static void assertStaysWithinHeap(TestDatabase kind, String url) throws IOException {
        try (Handle database = SourceFixture.session(kind, url)) {
            fill(database, kind, "docs", IntStream.range(0, 140).map(id -> id < 20 ? 0 : 300_000));
            fill(database, kind, "books", IntStream.of(1, 1_400_000, 1_400_000, 1));
            fill(database, kind, "giants", IntStream.of(1, 2_000_000, 1));
        }
        Process reader = ProcessStarts.start(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SourceMemoryTest.class.getName(),
                        url)
                .redirectErrorStream(true));
        String output = new String(reader.getInputStream().readAllBytes(), UTF_8);
        assertThat(output)
                .as(url)
                .contains(
                        "by key: 140 rows, 36000000 characters",
                        "by time: 140 rows, 36000000 characters",
                        "without a key: 140 rows, 36000000 characters",
                        "many tasks: 48 rows, 33600024 characters")
                .containsPattern(
                        "(?i)too wide: 1 rows.*table \\S*giants: the row at \\[1] has 2.0 MB, and the limit is 1.\\d MB");
    }

    private static void fill(Handle database, TestDatabase kind, String table, IntStream lengths) {
        String body = kind == TestDatabase.SQLITE ? "printf('%.*c', ?, 'x')" : "repeat('x', ?)";
        database.execute(SourceFixture.translate(
                kind, "create table " + table + " (id int primary key, changed MOMENT not null, body LONGTEXT)"));
        database.execute("create index " + table + "_changed on " + table + " (changed)");
        int[] sizes = lengths.toArray();
        for (int id = 0; id < sizes.length; id++) {
            database.execute("insert into %s (id, changed) values (%d, '%s')"
                    .formatted(table, id, LocalDateTime.of(2024, 3, 1, 0, 0, 1).plusMinutes(id)));
            if (sizes[id] > 0) {
                database.execute("update " + table + " set body = " + body + " where id = ?", sizes[id], id);
            }
        }
    }

    /** Reads the tables at the URL, and prints the totals. */
    public static void main(String[] arguments) throws InterruptedException {
        String url = arguments[0];
        read("by key", 1, url, "mode=bulk", "table.whitelist=docs");
        read("by time", 1, url, "mode=timestamp", "timestamp.column.name=changed", "table.whitelist=docs");
        read("without a key", 1, url, "mode=bulk", "topic.prefix=docs", "query=select * from docs");
        read("many tasks", TASKS, url, "mode=incrementing", "table.whitelist=books");
        read("too wide", 1, url, "mode=bulk", "table.whitelist=giants");
    }

    private static void read(String name, int tasks, String url, String... settings) throws InterruptedException {
        Queue<Integer> lengths = new ConcurrentLinkedQueue<>();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < tasks; i++) {
            TestSource source =
                    new TestSource(url, settings).set("poll.interval.ms=-1").start();
            workers.add(new Thread(() -> {
                try (source) {
                    source.forEach(record -> lengths.add(length(record)));
                } catch (ConnectException e) {
                    failures.add(e.getMessage());
                }
            }));
        }
        workers.forEach(Thread::start);
        for (Thread worker : workers) {
            worker.join();
        }
        System.out.printf(
                "%s: %s rows, %s characters %s%n",
                name,
                lengths.size(),
                lengths.stream().mapToLong(Integer::longValue).sum(),
                failures);
    }

    private static int length(SourceRecord record) {
        return TestSource.field(record, "body") instanceof String text ? text.length() : 0;
    }
}
