package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.testing.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops the database and the bucket of a pipeline, whose file sink has no file due. A real Prometheus has the shipped alerts. */
@Tag("long")
class OutagesIT {

    private static final List<String> AFFECTED = List.of("shop-db", "shop-copy", "shop-inbox", "shop-lake");

    private static final String PIPELINE = """
            name: shop
            sources:
              db: {url: "%1$s", tables: [orders], follow: true}
              inbox: {url: "s3://lake/in/*.csv", key: id, follow: true}
            sinks:
              copy: {url: "%1$s", from: inbox, table: copies}
              lake: {url: "s3://lake/out/", type: csv, from: db, config: {rotate.interval.ms: 3600000}}
              local: {url: "jdbc:sqlite:local.db", from: db}
            """;

    private final int databasePort = FreePorts.next();
    private final String database = "jdbc:postgresql://127.0.0.1:" + databasePort + "/postgres?user=postgres";
    private final String store = "127.0.0.1:" + FreePorts.next();
    private final String worker = "127.0.0.1:" + FreePorts.next();
    private final String prometheus = "127.0.0.1:" + FreePorts.next();

    @TempDir
    Path folder;

    @Test
    void each_part_says_so_and_raises_the_alert_until_its_system_is_back() throws Exception {
        try (var terminal = new Terminal(folder)) {
            Command minio = startMinio(terminal);
            s3(terminal, "-X PUT", "");
            try (EmbeddedPostgres ignored = startPostgres()) {
                Jdbi.create(database).useHandle(shop -> shop.execute("CREATE TABLE orders (id int PRIMARY KEY)"));
                add(terminal, 1);
                deploy(terminal);
                awaitRows(1);
                await().ignoreExceptions().until(() -> records("shop-lake") == 1);
            }
            minio.close();

            System.out.println("All parts show their trouble after " + millis(this::awaitTroubles) + " ms");
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(firing()).containsExactlyInAnyOrderElementsOf(AFFECTED));
            assertThat(millrace(terminal, "describe shop"))
                    .containsPattern("deployment shop: (RETRYING|FAILED)")
                    .containsPattern("shop-local +sink +RUNNING")
                    .containsPattern("retrying since \\S+Z: the database can't be read: ");

            startMinio(terminal);
            try (EmbeddedPostgres ignored = startPostgres()) {
                add(terminal, 2);
                awaitRows(2);
                await().until(() -> records("shop-lake") == 2);
                await().untilAsserted(() -> assertThat(firing()).isEmpty());
                String states = millrace(terminal, "get");
                assertThat(states).doesNotContain("since", "RETRYING");
                assertThat(states.lines().filter(line -> line.contains("warning")))
                        .allMatch(line -> line.contains("Without a cursor")); // It was there before the outage.
            }
        }
    }

    private void deploy(Terminal terminal) throws IOException {
        terminal.start(
                "bin/millrace server --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=http://"
                        + worker);
        Files.writeString(folder.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [package/config/monitoring/alerts.yml]
                scrape_configs: [{job_name: millrace, static_configs: [{targets: ["%s"]}]}]
                """.formatted(worker));
        terminal.start("prometheus --config.file=prometheus.yml --storage.tsdb.path=series --web.listen-address="
                + prometheus);
        Files.writeString(folder.resolve("shop.yaml"), PIPELINE.formatted(database));
        await().ignoreExceptions().until(() -> get(worker + "/connectors").isArray());
        millrace(terminal, "apply shop.yaml");
    }

    private String millrace(Terminal terminal, String command) throws IOException {
        return terminal.run("bin/millrace " + command + " --url http://" + worker);
    }

    private void add(Terminal terminal, int id) throws IOException {
        Jdbi.create(database).useHandle(shop -> shop.execute("INSERT INTO orders VALUES (?)", id));
        s3(terminal, "-X PUT --data-binary 'id,note\n" + id + ",x\n'", "/in/" + id + ".csv");
    }

    private void awaitRows(int count) {
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(Sql.rows(database, "SELECT id FROM copies")).hasSize(count);
            assertThat(Sql.rows("jdbc:sqlite:" + folder.resolve("local.db"), "SELECT id FROM orders"))
                    .hasSize(count);
        });
    }

    private void awaitTroubles() {
        for (String part : AFFECTED) {
            await().until(() -> details(part).hasNonNull("trouble"));
        }
    }

    private static long millis(Runnable work) {
        long startNs = System.nanoTime();
        work.run();
        return Duration.ofNanos(System.nanoTime() - startNs).toMillis();
    }

    private long records(String part) throws IOException {
        return details(part).at("/tasks/0/activity/flow/records").asLong();
    }

    private JsonNode details(String part) throws IOException {
        return get(worker + "/connectors/" + part + "/status/details");
    }

    private List<String> firing() throws IOException {
        return get(prometheus + "/api/v1/alerts")
                .at("/data/alerts")
                .valueStream()
                .filter(alert -> alert.path("state").asText().equals("firing")
                        && alert.at("/labels/alertname").asText().equals("MillracePartInTrouble"))
                .map(alert -> alert.at("/labels/connector").asText())
                .toList();
    }

    private static JsonNode get(String address) throws IOException {
        try (var body = URI.create("http://" + address).toURL().openStream()) {
            return new ObjectMapper().readTree(body);
        }
    }

    private EmbeddedPostgres startPostgres() throws IOException {
        return EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofSeconds(60))
                .setPort(databasePort)
                .setDataDirectory(folder.resolve("postgres"))
                .setCleanDataDirectory(false)
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .setLocaleConfig("locale", "C")
                .start();
    }

    private Command startMinio(Terminal terminal) throws IOException {
        Map.of(
                        "MINIO_ROOT_USER", "tester",
                        "MINIO_ROOT_PASSWORD", "tester-password",
                        "MINIO_UPDATE", "off",
                        "MINIO_BROWSER", "off",
                        "AWS_ACCESS_KEY_ID", "tester",
                        "AWS_SECRET_ACCESS_KEY", "tester-password",
                        "AWS_REGION", "us-east-1",
                        "AWS_ENDPOINT_URL", "http://" + store,
                        "AWS_EC2_METADATA_DISABLED", "true")
                .forEach(terminal::export);
        return terminal.start("minio server --quiet --certs-dir certs --address " + store + " buckets");
    }

    /** Makes a request to the bucket, as soon as the store has started. */
    private void s3(Terminal terminal, String request, String key) throws IOException {
        terminal.run("curl -sSf --retry 100 --retry-delay 1 --retry-connrefused --aws-sigv4 aws:amz:us-east-1:s3"
                + " -u tester:tester-password -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' " + request + " http://"
                + store + "/lake" + key);
    }
}
