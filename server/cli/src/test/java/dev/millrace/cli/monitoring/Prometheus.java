package dev.millrace.cli.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Prometheus server with the shipped config and alerts, but other targets and a short interval. */
final class Prometheus implements AutoCloseable {

    static final Path CONFIG = Path.of("../../config/monitoring");

    private final String address = "127.0.0.1:" + FreePorts.next();
    private final ChildProcess process;

    Prometheus(Path folder, List<String> targets) throws IOException {
        String config = Files.readString(CONFIG.resolve("prometheus.yml"))
                .replace("15s", "1s")
                .replaceFirst("targets: .*", "targets: " + new ObjectMapper().writeValueAsString(targets));
        assertThat(config).doesNotContain(":9404");
        Files.copy(CONFIG.resolve("alerts.yml"), folder.resolve("alerts.yml"));
        process = new ChildProcess(
                folder.resolve("prometheus.log"),
                List.of(
                        "prometheus",
                        "--config.file=" + Files.writeString(folder.resolve("prometheus.yml"), config),
                        "--storage.tsdb.path=" + folder.resolve("series"),
                        "--web.listen-address=" + address));
    }

    /** Returns the present values of the query's series. */
    List<Double> query(String query) throws IOException {
        List<Double> values = new ArrayList<>();
        for (JsonNode series : get("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .get("result")) {
            values.add(Double.parseDouble(series.at("/value/1").asText()));
        }
        return values;
    }

    /** Returns the data of an answer of the HTTP API. */
    JsonNode get(String path) throws IOException {
        try (var body =
                URI.create("http://" + address + "/api/v1/" + path).toURL().openStream()) {
            return new ObjectMapper().readTree(body).get("data");
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
