package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs sources and sinks with the real connectors. */
@Tag("long")
class ShortFormIT {

    /** The mistakes that only a connector can find. Each comment is the message for its line; … is any text. */
    private static final String MISTAKES = """
            name: wrong
            sources:
              a: {path: ordrs.csv}                       # sources.a.path: no such file or folder
              b:
                path: orders.csv
                key: nr                                  # sources.b.key: … no field 'nr'; choose among id, amount
              c:
                path: orders.csv
                where: value.id > 0
                select:
                  total: value.amont * 2                 # sources.c.select.total: … no field 'amont'
              d: {path: orders.csv, where: value.id = 1} # sources.d.where: 'value.id = 1' at 1:10
              r: {path: orders.csv, where: id IS}        # sources.r.where: 'id IS': the query ends too early
              s: {path: orders.csv, select: {n: amont}}  # sources.s.select.n: … no column 'amont'
              e:
                path: orders.csv
                config: {csv.seperator.char: ";"}        # sources.e.config.csv.seperator.char: … csv.separator.char
              f: {url: "jdbc:sqlite:none.db"}            # sources.f.url:
              g:
                url: jdbc:sqlite:shop.db
                tables:
                  - users
                  - usrs                                 # sources.g.tables: no table matches 'usrs'
              h:
                url: jdbc:sqlite:shop.db
                cursor: nme                              # sources.h.cursor: … did you mean name?
              i: {url: "jdbc:sqlite:shop.db"}
              p: {url: "jdbc:sqlite:shop.db"}
              q: {url: "jdbc:sqlite:shop.db"}
              j: {type: NoSuchSource}                    # sources.j.type: … NoSuchSource
            sinks:
              k: {path: out, from: [a, b, c, d, e, f, g, h, j, r, s]}
              n: {url: "jdbc:sqlite:no/copy.db", from: i} # sinks.n.url: … does not exist; create it
              o:
                url: jdbc:sqlite:copy.db
                from: [p, q]                             # sinks.o.from: the topics p.users and q.users would both be written to users
              l:
                path: other
                from: i
                where: value.nam != ''                   # sinks.l.where: table users has no column 'nam'
              m: {path: mine.csv, from: b}               # sinks.m.path: … mine.csv exists and is not replaced
            """;

    @TempDir
    static Path folder;

    private static Terminal terminal;

    @BeforeAll
    static void unpack() throws IOException {
        terminal = new Terminal(folder);
        Files.writeString(folder.resolve("orders.csv"), "id,amount\n1,2.5\n2,\n,3\n3,0.5\n");
        Sql.on("jdbc:sqlite:" + folder.resolve("shop.db"))
                .useHandle(handle -> handle.execute("CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT)"));
    }

    @AfterAll
    static void close() throws IOException {
        terminal.close();
    }

    @Test
    void a_mistake_that_a_connector_finds_has_the_typed_line_and_key() throws IOException {
        Files.writeString(folder.resolve("wrong.yaml"), MISTAKES);
        Files.writeString(folder.resolve("mine.csv"), "mine");

        List<String> printed =
                terminal.run(1, "bin/millrace lint --deep wrong.yaml").lines().toList();

        List<String> lines = MISTAKES.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String place = "wrong.yaml:" + (i + 1) + ": error: ";
            String[] comment = lines.get(i).split("# ", 2);
            List<String> found =
                    printed.stream().filter(line -> line.startsWith(place)).toList();
            assertThat(found).as("%s in %s", place, printed).hasSize(comment.length - 1);
            found.forEach(line -> assertThat(line).containsSubsequence((place + comment[1]).split(" … ", -1)));
        }
        assertThat(folder.resolve("none.db")).doesNotExist();
    }

    @Test
    void the_output_of_explain_runs_and_a_fresh_run_replaces_its_file() throws IOException {
        Files.writeString(folder.resolve("short.yaml"), """
                name: shop
                sources:
                  orders: {path: orders.csv, key: id, select: {twice: amount * 2}}
                sinks:
                  report: {url: "jdbc:h2:./report"}
                  large: {path: large.csv, where: value.amount > 1}
                errors: {tolerance: all}
                show: [{connection.url: "jdbc:h2:./report", query: SELECT SUM(twice) AS total FROM orders}]
                """);
        Files.writeString(folder.resolve("long.yaml"), terminal.run("bin/millrace explain short.yaml"));

        for (String arguments : List.of("short.yaml", "long.yaml --fresh")) {
            assertThat(terminal.run("bin/millrace run " + arguments))
                    .containsPattern("(?i)total\\s+[-─\\s]*6\\b")
                    .contains("shop-malformed: 1 record set aside");
            assertThat(folder.resolve("large.csv")).hasContent("id,amount,twice\n1,2.5,5.0");
            assertThat(Sql.rows(
                            "jdbc:h2:" + folder.resolve("report"),
                            "SELECT \"id\" FROM \"orders\" WHERE \"twice\" IS NULL"))
                    .containsExactly(Map.of("id", 2L));
        }
    }

    @Test
    void explain_hides_secrets_in_the_bodies_for_kafka_connect() throws IOException {
        Files.writeString(folder.resolve("secret.yaml"), """
                name: secret
                sources:
                  db: {url: "jdbc:postgresql://db/shop?password=s3cret", config: {query.masked: SELECT 's3cret'}}
                """);

        // The test's JVM may know the secret from other tests.
        assertThat(terminal.launch("bin/millrace explain secret.yaml --output json"))
                .contains("[{\"name\":\"secret-db\",\"config\":{", "password=[hidden]")
                .doesNotContain("s3cret");
    }
}
