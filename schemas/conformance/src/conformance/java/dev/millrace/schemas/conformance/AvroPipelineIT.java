package dev.millrace.schemas.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs pipelines with {@code format: avro}, whose jobs are compiled from {@code src/conformance/jobs}. */
@Tag("long")
class AvroPipelineIT {

    private static final Path OLDER_AVRO = Path.of("target/older-avro").toAbsolutePath();
    private static final String CONNECTORS = """
            name: shop
            finite: true
            connectors:
              read: {connector.class: dev.millrace.connector.csv.CsvSourceConnector, input.path: orders.csv, topic: orders}
              write: {connector.class: dev.millrace.connector.csv.CsvSinkConnector, output.path: out, topics: out}
            """;

    @TempDir
    Path folder;

    @Test
    void jobs_of_both_kinds_use_the_runs_registry_and_the_topics_keep_their_format() throws Exception {
        JobJar.compile(folder, List.of(), "Shout.java", "Repeat.java");
        String pipeline = CONNECTORS + """
                classpath: [jobs.jar]
                jobs:
                  shout: {class: Shout}
                  repeat:
                    class: Repeat
                    config:
                      default.key.serde: dev.millrace.schemas.serde.AvroSerde
                      default.value.serde: dev.millrace.schemas.serde.AvroSerde
                """;

        run(pipeline + "format: avro", 0);

        assertThat(written()).containsExactlyInAnyOrder("customer,city", "ANNANN,Köln", "BOBBOB,\"\"");
        assertThat(run(pipeline + "format: json", 1))
                .contains("were written with format: avro, and the pipeline runs with format: json");
    }

    @Test
    void a_job_keeps_the_avro_that_it_brings_and_the_serde_uses_it() throws Exception {
        JobJar.compile(folder, JobJar.jars(OLDER_AVRO), "OlderAvro.java", "Buyer.java");

        run(CONNECTORS + """
                format: avro
                classpath: [jobs.jar, "%s"]
                jobs: {older: {class: OlderAvro}}
                """.formatted(OLDER_AVRO), 0);

        assertThat(written()).containsExactlyInAnyOrder("customer", "ann by Avro 1.11.3", "bob by Avro 1.11.3");
    }

    private String run(String pipeline, int status) throws Exception {
        Files.writeString(folder.resolve("orders.csv"), "customer,city\nann,Köln\nbob,\n");
        Files.writeString(folder.resolve("pipeline.yaml"), pipeline);
        try (Program run = Program.millrace(folder, "run", "pipeline.yaml")) {
            return run.endWith(status);
        }
    }

    private List<String> written() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder.resolve("out"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".csv")).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }
}
