package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A mirror with a view and a table in its target, for {@link TroublesIT}. Its name is the first part of all its names. */
final class TroubledPipeline implements AutoCloseable {
    private static final String FILE = """
            name: %1$s
            sources:
              %1$s_shop: {url: "%2$s", mirror: true, follow: true, every: 1s}
            jobs:
              sales: {sql: "CREATE VIEW %1$s_sales AS SELECT country, sum(amount / parts) AS total FROM %1$s_shop.orders GROUP BY country"}
            sinks:
              report:
                url: "%3$s"
                from: [%1$s_sales, %1$s_shop.notes]
            %4$s
            """;

    /** The end that is a server. The other one is a file of SQLite. */
    enum Server {
        NONE,
        SOURCE,
        TARGET
    }

    final String name;
    final PostgresSource postgres;
    private final Terminal terminal;
    private final String source;
    private final String target;

    TroubledPipeline(Terminal terminal, String name, Server server) throws IOException {
        this.terminal = terminal;
        this.name = name;
        this.postgres = server == Server.NONE ? null : new PostgresSource(terminal, PostgresSource.RELEASE_18);
        this.source = server == Server.SOURCE ? postgres.url() : file("shop");
        this.target = server == Server.TARGET ? postgres.url() : file("report");
    }

    private String file(String end) {
        return "jdbc:sqlite:" + terminal.resolve(name + "-" + end + ".db") + "?busy_timeout=30000";
    }

    /** Puts the pipeline's name in place of each {@code @}. */
    String named(String text) {
        return text.replace("@", name);
    }

    void deploy(String keys) throws IOException {
        inSource(
                "CREATE TABLE orders (id INTEGER PRIMARY KEY, country TEXT, amount INTEGER, parts INTEGER)",
                "INSERT INTO orders VALUES (1, 'DE', 10, 1), (2, 'NO', 20, 1)",
                "CREATE TABLE notes (id INTEGER PRIMARY KEY)");
        Files.writeString(terminal.resolve(name + ".yaml"), FILE.formatted(name, source, target, keys));
        millrace("apply @.yaml", 0);
    }

    String millrace(String arguments, int status) throws IOException {
        return terminal.run(status, "bin/millrace " + named(arguments));
    }

    /** Runs the command in the cause of the view's verdict as it is printed. */
    void followAdvice() throws IOException {
        String line = millrace("describe @", 0)
                .lines()
                .filter(each -> each.matches(named(" *@_sales +@-report .*")))
                .findFirst()
                .orElseThrow();
        Matcher advice =
                Pattern.compile(named("millrace (\\w+ \\S*@\\S*( --[a-z]+)*)")).matcher(line);
        assertThat(advice.find()).as(line).isTrue();
        millrace(advice.group(1) + " --yes", 0);
    }

    /** Deploys the pipeline again with new topics and another query, so that the view's table keeps a row that its result lacks. */
    void beginAgainWithoutSweden() throws IOException {
        inSource("INSERT INTO orders VALUES (3, 'SE', 5, 1)");
        await().ignoreExceptions().until(() -> total() == 35);
        millrace("delete @ --purge --yes", 0);
        Path file = terminal.resolve(name + ".yaml");
        Files.writeString(file, Files.readString(file).replace("GROUP BY", "WHERE country <> 'SE' GROUP BY"));
        millrace("apply @.yaml", 0);
    }

    TroubledPipeline inSource(String... statements) {
        return execute(source, statements);
    }

    TroubledPipeline inTarget(String... statements) {
        return execute(target, statements);
    }

    /** Makes the total 100, which was 30 at first. */
    TroubledPipeline sell() {
        return inSource("UPDATE orders SET amount = 80, parts = 1 WHERE id = 1");
    }

    TroubledPipeline awaitCounted() {
        await().untilAsserted(() -> assertThat(millrace("describe @", 0)).containsPattern("current +2 "));
        return this;
    }

    long total() {

        return Sql.on(target)
                .withHandle(handle -> handle.select(named("SELECT sum(total) FROM @_sales"))
                        .mapTo(Long.class)
                        .one());
    }

    private TroubledPipeline execute(String url, String... statements) {
        Sql.on(url).useHandle(handle -> Stream.of(statements).map(this::named).forEach(handle::execute));
        return this;
    }

    @Override
    public void close() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }
}
