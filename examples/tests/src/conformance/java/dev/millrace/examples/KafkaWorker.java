package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.apache.kafka.common.utils.AppInfoParser;
import org.awaitility.core.ThrowingRunnable;

/**
 * Apache Kafka's distributed Connect worker in a process of its own, with the package's plugins and nothing else of Millrace. It has the
 * release of the bundled clients, or that of {@code -Dkafka.connect.version}.
 */
final class KafkaWorker implements AutoCloseable {

    static final ObjectMapper JSON = new ObjectMapper();

    private static final String VERSION = System.getProperty("kafka.connect.version", AppInfoParser.getVersion());
    private static final String REPOSITORY = System.getProperty("millrace.local.repository");
    private static final Path LOG = Path.of("target", "kafka-connect.log");
    private static final int REBALANCING = 409;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url = "http://127.0.0.1:" + FreePorts.next();
    private final Map<String, Map<String, String>> deployed = new LinkedHashMap<>();
    private final Path folder;
    private final ChildProcess process;

    KafkaWorker(Path folder, String bootstrapServers) throws Exception {
        this.folder = folder;
        Path settings = Files.writeString(
                folder.resolve("worker.properties"), """
                bootstrap.servers=%s
                listeners=%s
                plugin.path=%s
                plugin.discovery=service_load
                group.id=apache
                key.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter=org.apache.kafka.connect.json.JsonConverter
                exactly.once.source.support=enabled
                consumer.isolation.level=read_committed
                config.storage.topic=apache-configs
                config.storage.replication.factor=1
                offset.storage.topic=apache-offsets
                offset.storage.replication.factor=1
                offset.storage.partitions=1
                status.storage.topic=apache-status
                status.storage.replication.factor=1
                status.storage.partitions=1
                # The defaults of these make a test wait for up to five minutes.
                offset.flush.interval.ms=1000
                scheduled.rebalance.max.delay.ms=0
                consumer.session.timeout.ms=10000
                consumer.metadata.max.age.ms=1000
                """.formatted(bootstrapServers, url, unpackPlugins()));
        Files.deleteIfExists(LOG);
        process = new ChildProcess(
                LOG,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx768m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        "-Dorg.slf4j.simpleLogger.log.org.apache.kafka=warn",
                        "-cp",
                        resolveClassPath(),
                        "org.apache.kafka.connect.cli.ConnectDistributed",
                        settings.toString()));
    }

    /** Adds DuckDB's driver and Iceberg's jars, as the manual tells users of Kafka Connect to do. */
    private Path unpackPlugins() throws Exception {
        Path home = folder.resolve("package");
        Installation.unpackTo(home);
        Path driver = duckDbDriver();
        Files.copy(driver, home.resolve("plugins/millrace-connector-jdbc").resolve(driver.getFileName()));
        for (Path jar : icebergJars()) {
            Files.copy(jar, home.resolve("plugins/millrace-connector-iceberg").resolve(jar.getFileName()));
        }
        return home.resolve("plugins");
    }

    /** Returns the jars that the manual lists. */
    private static List<Path> icebergJars() throws IOException {
        return Pattern.compile("`([a-z.-]+):([\\w-]+):([\\d.]+)`")
                .matcher(Files.readString(Checkout.ROOT.resolve("docs/connectors/iceberg.md")))
                .results()
                .map(jar -> Path.of(
                        REPOSITORY,
                        jar.group(1).replace('.', '/'),
                        jar.group(2),
                        jar.group(3),
                        jar.group(2) + "-" + jar.group(3) + ".jar"))
                .toList();
    }

    /** Returns the jar that the plugin was compiled against. The tests' own DuckDB may be another release. */
    private static Path duckDbDriver() throws Exception {
        var pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Checkout.ROOT.resolve("connectors/jdbc/pom.xml").toFile());
        String version =
                XPathFactory.newInstance().newXPath().evaluate("//dependency[artifactId='duckdb_jdbc']/version", pom);
        return Path.of(REPOSITORY, "org/duckdb/duckdb_jdbc", version, "duckdb_jdbc-" + version + ".jar");
    }

    private String resolveClassPath() throws IOException {
        Path file = folder.resolve("class-path");
        run(
                "mvn",
                "-B",
                "-q",
                "--file=src/conformance/kafka-connect.xml",
                "dependency:build-classpath",
                "-Dmaven.repo.local=" + REPOSITORY,
                "-Dkafka.version=" + VERSION,
                "-Dmdep.outputFile=" + file);
        return Files.readString(file);
    }

    private void run(String... words) throws IOException {
        Path log = folder.resolve(words[0] + ".log");
        var program = new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile());
        program.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        try (var command = new Command(program.start(), log)) {
            command.output();
        }
    }

    void awaitStart() {
        await("the worker that writes " + LOG)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> exchange("GET", "/connectors", "").statusCode() == 200);
    }

    void killAndStart() throws IOException {
        process.killAndStart();
        awaitStart();
    }

    /**
     * Creates a connector.
     *
     * @param type its class, such as {@code csv.CsvSource} for {@code dev.millrace.connector.csv.CsvSourceConnector}
     * @param settings each has one or more lines of {@code NAME=VALUE}
     */
    void deploy(String name, String type, String... settings) throws IOException {
        Map<String, String> config = new HashMap<>();
        config.put("name", name);
        config.put("connector.class", "dev.millrace.connector." + type + "Connector");
        Stream.of(settings)
                .flatMap(String::lines)
                .filter(line -> !line.isEmpty())
                .map(line -> line.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        send("PUT", "/connectors/" + name + "/config", config);
        deployed.put(name, config);
    }

    void delete(String connector) throws IOException {
        send("DELETE", "/connectors/" + connector);
        deployed.remove(connector);
    }

    /** Returns the configs that {@link #deploy} has created. */
    List<Map<String, String>> configs() {
        return List.copyOf(deployed.values());
    }

    JsonNode offsets(String connector) throws IOException {
        return send("GET", "/connectors/" + connector + "/offsets");
    }

    /** Stops a connector, resets its offsets, sets these if there are any, and resumes it. */
    void restartAt(String connector, JsonNode offsets) throws IOException {
        String path = "/connectors/" + connector;
        send("PUT", path + "/stop");
        eventually(() -> assertThat(send("GET", path + "/status").findValuesAsText("state"))
                .containsExactly("STOPPED"));
        // Kafka refuses this until a sink's consumer has left its group.
        eventually(() -> send("DELETE", path + "/offsets"));
        if (!offsets.isEmpty()) {
            send("PATCH", path + "/offsets", offsets);
        }
        send("PUT", path + "/resume");
    }

    /** Waits until an assertion holds. Fails at once, with the cause, if a connector or a task fails. */
    void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .failFast(() -> {
                    assertThat(send("GET", "/connectors?expand=status"))
                            .filteredOn(status -> status.findValue("trace") != null)
                            .isEmpty();
                })
                .untilAsserted(assertion);
    }

    JsonNode send(String method, String path) throws IOException {
        return answer(method, path, "");
    }

    JsonNode send(String method, String path, Object body) throws IOException {
        return answer(method, path, JSON.writeValueAsString(body));
    }

    private JsonNode answer(String method, String path, String body) throws IOException {
        HttpResponse<String> response = await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> exchange(method, path, body), answer -> answer.statusCode() != REBALANCING);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    private HttpResponse<String> exchange(String method, String path, String body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Patience.LIMIT)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        process.close();
    }
}
