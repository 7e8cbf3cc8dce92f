package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Workers of one Connect group in processes of their own. The broker runs here, unless {@code -Dbootstrap.servers} names an empty one. */
final class ConnectProcesses implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final int FIRST_PORT = Integer.getInteger("port", 31_100);
    private static final Path CONNECTORS = Path.of("../../connectors").toAbsolutePath();
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";

    private final Path folder;
    private final @Nullable Broker broker;
    private final String bootstrapServers;
    private final Map<Integer, Process> workers = new HashMap<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    ConnectProcesses(Path folder) {
        String external = System.getProperty("bootstrap.servers");
        this.folder = folder;
        this.broker = external != null
                ? null
                : Broker.start(BrokerConfig.parse(Map.of(
                        "log.dirs",
                        folder.resolve("log").toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "num.partitions",
                        "3")));
        this.bootstrapServers = broker == null ? external : broker.bootstrapServers();
    }

    void startMillrace(int id) throws IOException {
        start(id, System.getProperty("java.class.path"), "dev.millrace.server.Main", "server");
    }

    void startKafka(int id) throws IOException {
        start(id, System.getProperty("kafka.libs") + "/*", "org.apache.kafka.connect.cli.ConnectDistributed");
    }

    /** Both kinds of worker read the same file. */
    private List<String> settings(int id) {
        List<String> settings = new ArrayList<>(List.of(
                "bootstrap.servers=" + bootstrapServers,
                "listeners=" + url(id),
                "group.id=shop",
                "exactly.once.source.support=enabled",
                "key.converter=" + JSON,
                "value.converter=" + JSON,
                "plugin.discovery=service_load",
                "plugin.path=" + CONNECTORS.resolve("datagen/target/plugins") + ","
                        + CONNECTORS.resolve("jdbc/target/plugins"),
                // All tasks' transactions then meet in one partition.
                "offset.storage.partitions=1"));
        for (String topic : List.of("config", "offset", "status")) {
            settings.add(topic + ".storage.topic=shop-" + topic);
            settings.add(topic + ".storage.replication.factor=1");
        }
        return settings;
    }

    private void start(int id, String classPath, String... main) throws IOException {

        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath));
        command.addAll(List.of(main));
        command.add(Files.write(folder.resolve("worker-" + id + ".properties"), settings(id))
                .toString());
        workers.put(
                id,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                folder.resolve("worker-" + id + ".log").toFile()))
                        .start());
    }

    void signal(int id, String signal) throws Exception {
        assertThat(new ProcessBuilder(
                                "sh",
                                "-c",
                                "kill -" + signal + " " + workers.get(id).pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    void stop(int id) {
        workers.get(id).destroy();
        workers.remove(id).onExit().join();
    }

    void kill(int id) {
        workers.remove(id).destroyForcibly().onExit().join();
    }

    /** Waits for a text in the answer of {@code /health}. */
    void awaitHealth(int id, String text) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(send(id, "GET", "/health", "").body()).contains(text));
    }

    void deploy(int id, OrderTables tables) throws Exception {
        awaitHealth(id, "\"healthy\"");
        put(
                id,
                "orders",
                OrderTables.source(OrderTables.SOURCE_TASKS, "unlimited", Integer.toString(OrderTables.RATE)));
        for (String table : OrderTables.TABLES) {
            put(id, table, tables.sink(table));
        }
        tables.awaitProgress();
    }

    /** Expects success at the first attempt. */
    void put(int id, String connector, Map<String, String> config) throws Exception {
        var response =
                send(id, "PUT", "/connectors/" + connector + "/config", new ObjectMapper().writeValueAsString(config));
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
    }

    private HttpResponse<String> send(int id, String method, String path, String body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(url(id) + path))
                        .timeout(PATIENCE)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static String url(int id) {
        return "http://127.0.0.1:" + (FIRST_PORT + id);
    }

    @Override
    public void close() {
        List.copyOf(workers.keySet()).forEach(this::kill);
        if (broker != null) {
            broker.close();
        }
    }
}
