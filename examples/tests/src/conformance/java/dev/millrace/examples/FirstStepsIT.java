package dev.millrace.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a first pipeline, a copy and a plugin's installation from the package. */
@Tag("long")
class FirstStepsIT {

    private static final String SALES =
            "SELECT country || ' ' || orders || ' ' || (total + 0) AS line FROM sales ORDER BY 1";
    private static final List<String> TOTALS = List.of("DE 3 335.15", "NL 2 57.5", "US 3 203.39");

    private Terminal terminal;

    @BeforeEach
    void unpack(@TempDir Path folder) throws IOException {
        terminal = new Terminal(folder);
    }

    @AfterEach
    void endCommands() throws IOException {
        terminal.close();
    }

    private List<Object> lines(String database, String query) {
        return Sql.rows("jdbc:sqlite:" + terminal.resolve(database), query).stream()
                .map(row -> row.get("line"))
                .toList();
    }

    @Test
    void the_first_pipeline_passes_its_tests_runs_and_is_deployed() throws IOException {
        terminal.launch("bin/millrace init 'my shop'");
        assertThat(Files.readAllLines(terminal.resolve("my shop/pipeline.yaml")))
                .filteredOn(line -> !line.startsWith("#"))
                .hasSizeLessThanOrEqualTo(10);
        assertThat(terminal.launch("bin/millrace test 'my shop'")).endsWith("tests: 2, failed: 0\n");
        assertThat(terminal.launch("bin/millrace run 'my shop'")).contains("Sales by country", "335.15");
        assertThat(lines("my shop/report.db", SALES)).isEqualTo(TOTALS);

        Sql.on("jdbc:sqlite:" + terminal.resolve("my shop/report.db"))
                .useHandle(handle -> handle.execute("DELETE FROM sales"));
        String url = "http://127.0.0.1:" + FreePorts.next();
        Command server = terminal.start(
                "bin/millrace server --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=" + url);
        server.awaitOutput(url);
        terminal.launch("bin/millrace apply 'my shop' --url " + url);
        server.awaitResult(() -> assertThat(lines("my shop/report.db", SALES)).isEqualTo(TOTALS));
    }

    @Test
    void the_first_job_in_java_passes_its_tests() throws IOException {
        terminal.run("bin/millrace init shop --java");

        assertThat(terminal.launch("bin/millrace test shop")).endsWith("tests: 2, failed: 0\n");
    }

    @Test
    void a_repeated_copy_adds_only_new_rows() throws IOException {
        Path orders = Files.writeString(terminal.resolve("orders ${x}.csv"), "id,note\n1,a\n1,a\n");
        terminal.run("bin/millrace copy 'orders ${x}.csv' shop.db --table orders");
        Files.writeString(orders, "2,\n", StandardOpenOption.APPEND);
        terminal.run("bin/millrace copy 'orders ${x}.csv' shop.db --table orders");
        assertThat(lines("shop.db", "SELECT id AS line FROM orders ORDER BY 1")).containsExactly(1, 1, 2);

        assertThat(terminal.run("bin/millrace preview shop.db --output json"))
                .contains("{\"name\":\"id\",\"type\":\"int64\"}", "{\"id\":2,\"note\":null}");
        terminal.launch("bin/millrace copy shop.db out.csv --where 'value.id == 1'");
        assertThat(terminal.resolve("out.csv")).hasContent("id,note\n1,a\n1,a\n");
    }

    @Test
    void the_package_installs_from_a_repository() throws IOException, NoSuchAlgorithmException {
        Path version = Files.createDirectories(terminal.resolve("repository/test/driver/1"));
        Files.writeString(version.resolve("driver-1.pom"), """
                <project><modelVersion>4.0.0</modelVersion>
                <groupId>test</groupId><artifactId>driver</artifactId><version>1</version></project>""");
        try (var jar = new ZipOutputStream(Files.newOutputStream(version.resolve("driver-1.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/services/java.sql.Driver"));
            jar.write("test.Driver".getBytes(UTF_8));
        }
        for (String name : List.of("driver-1.pom", "driver-1.jar")) {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(version.resolve(name)));
            Files.writeString(version.resolve(name + ".sha256"), HexFormat.of().formatHex(digest));
        }
        terminal.launch("bin/millrace plugin install test:driver:1 --repository repository");
        assertThat(terminal.launch("bin/millrace plugin list"))
                .contains("Installed from test:driver:1 in", "test.Driver", "CsvSourceConnector");
    }
}
