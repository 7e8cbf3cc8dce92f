package dev.millrace.connector.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.iceberg.catalog.TestStores;
import dev.millrace.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An independent reader gets the sink's rows. Needs conda-forge's pyiceberg and minio-server, as {@code .ci/run} installs them. */
@Tag("long")
class PyIcebergTest {

    private static final Path PYTHON = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
            "millrace-ci/pyiceberg/bin/python");

    @TempDir
    Path folder;

    @Test
    void reads_all_types_through_the_embedded_catalog() throws Exception {
        try (var worker = FakeWorker.ofMirror(folder, "iceberg.partition", "day(c14), c7")) {
            worker.send(null, SampleRows.flat(1).get(0));
            worker.flush();
        }
        assertThat(read("sqlite:///" + folder.resolve("warehouse/catalog.db"), "*rows[0].values()"))
                .isEqualTo(
                        "True 1 1 -0.5 0.1 Größe 😀 b'\\xff\\x00' -99.99 -99.99 -99.99 -99.99 -99.99 2024-10-04 00:00:00.000001 1969-12-31 00:00:00+00:00"
                                + " 1969-12-31 23:59:59.999999 1970-01-01 00:00:00.000001+00:00 123e4567-e89b-12d3-a456-426614174000 {} 0");
    }

    @Test
    void reads_updates_and_deletes_from_a_bucket_whose_credentials_the_catalog_hands_out() throws Exception {
        int port = FreePorts.next();
        Process minio = startMinio(port);
        Map<String, String> store = Map.of(
                "s3.endpoint",
                "http://127.0.0.1:" + port,
                "client.region",
                "us-east-1",
                "s3.access-key-id",
                "tester",
                "s3.secret-access-key",
                "tester-password");
        try (var server = new RestServer(folder, "s3://lake/tables", store);
                var worker = FakeWorker.ofMirror(
                        folder,
                        "iceberg.warehouse",
                        "",
                        "iceberg.catalog.url",
                        server.url(),
                        "iceberg.catalog.token",
                        RestServer.TOKEN)) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() ->
                            !TestStores.of(store).newInputFile("s3://lake/none").exists());
            var random = new Random(1);
            for (int id = 0; id < 100; id++) {
                byte[] note = new byte[100_000]; // The file takes two parts of an upload.
                random.nextBytes(note);
                worker.put(id, note);
            }
            worker.flush();
            worker.put(1, null);
            worker.put(2, new byte[7]);
            worker.flush();
            assertThat(worker.total("position-deletes")).isEqualTo(2);
            assertThat(read(server.url(), "len(rows), sum(len(row['note']) for row in rows)"))
                    .isEqualTo("99 9800007");
        } finally {
            minio.destroyForcibly().waitFor();
        }
    }

    private Process startMinio(int port) throws IOException {
        Files.createDirectories(folder.resolve("store/lake"));
        var command = new ProcessBuilder(
                "minio",
                "server",
                "--quiet",
                "--certs-dir",
                folder + "/certs",
                "--address",
                "127.0.0.1:" + port,
                folder + "/store");
        command.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        "tester",
                        "MINIO_ROOT_PASSWORD",
                        "tester-password",
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        return command.redirectErrorStream(true)
                .redirectOutput(new File("target/minio-" + port + ".log"))
                .start();
    }

    /** Returns the values of Python expressions over the table's rows. */
    private String read(String catalog, String expressions) throws Exception {
        String script = """
                import sys
                from pyiceberg.catalog import load_catalog
                catalog = load_catalog('millrace', uri=sys.argv[1], token=sys.argv[2])
                rows = catalog.load_table('default.orders').scan().to_arrow().to_pylist()
                print(%s)
                """.formatted(expressions);
        var command = new ProcessBuilder(PYTHON.toString(), "-X", "utf8", "-c", script, catalog, RestServer.TOKEN);
        command.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        Path errors = folder.resolve("errors");
        Process python = command.redirectError(errors.toFile()).start();
        String output = new String(python.getInputStream().readAllBytes(), UTF_8);
        assertThat(python.waitFor()).as(Files.readString(errors)).isZero();
        return output.strip();
    }
}
