package dev.millrace.connector.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.BaseTable;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class RestCatalogTest {

    @TempDir
    Path folder;

    private RestServer server;
    private FakeWorker worker;

    @BeforeEach
    void start() throws Exception {
        server = new RestServer(folder, folder + "/lake", Map.of());
        worker = new FakeWorker(
                folder,
                "iceberg.warehouse",
                "",
                "iceberg.catalog.url",
                server.url(),
                "iceberg.catalog.credential",
                "sink:secret");
        worker.send(null, "a");
        worker.flush();
        worker.send(null, "b");
    }

    @AfterEach
    void stop() {
        worker.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost request", "lost answer", "late request"})
    void writes_once_when_the_outcome_of_a_commit_is_unknown(String fault) {
        server.onCommit = first -> {
            if (fault.equals("lost answer")) {
                first.run();
            }
            server.onCommit = second -> {
                server.onCommit = Runnable::run;
                if (fault.equals("late request")) {
                    first.run();
                }
                second.run();
            };
            throw new IllegalStateException(fault);
        };
        assertThat(worker.flush()).isPositive();
        assertThat(worker.rows()).containsExactly("a", "b");
    }

    @Test
    void an_update_commits_with_the_tag_for_the_values_that_it_erases() {
        worker.put(1, "a");
        worker.flush();
        long before = worker.table().currentSnapshot().snapshotId();
        worker.send(FakeWorker.struct("id", 1), FakeWorker.struct("id", 1));
        worker.flush();
        assertThat(worker.table().snapshot("millrace_column_1").snapshotId()).isEqualTo(before);
    }

    @Test
    void commits_again_after_another_writer_came_first() {
        BaseTable table = worker.table();
        server.onCommit = own -> {
            server.onCommit = Runnable::run;
            table.newFastAppend().commit();
            own.run();
        };
        assertThat(worker.flush()).isZero();
        assertThat(worker.rows()).containsExactly("a", "b");
    }

    @Test
    void names_the_setting_for_a_refused_token() {
        worker.settings.remove("iceberg.catalog.credential");
        worker.settings.put("iceberg.catalog.token", "outdated");
        assertThatThrownBy(worker::rows)
                .hasMessageContaining("iceberg.catalog.token")
                .hasMessageNotContaining("outdated");
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 419})
    void logs_in_again_when_the_catalog_has_forgotten_its_token(int status) {
        worker.deliver(true);
        server.refusals.add(status);
        assertThat(worker.flush()).isZero();
        assertThat(worker.rows()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({
        "404, iceberg.catalog.url, false",
        "419, iceberg.catalog.token, false",
        "502, check that it runs, true",
        "400, Rate exceeded, true"
    })
    void only_a_status_that_may_pass_is_retried(int status, String remedy, boolean isRetried) {
        worker.settings.remove("iceberg.catalog.credential");
        worker.settings.put("iceberg.catalog.token", RestServer.TOKEN);
        server.refusals.addAll(List.of(status, status, status));
        assertThatThrownBy(worker::rows)
                .hasMessageContaining(remedy)
                .matches(failure -> (failure instanceof RetriableException) == isRetried);
    }

    @Test
    void signs_its_requests_as_aws_wants() throws Exception {
        try (var gate = new SignatureCheck(server)) {
            worker.renewTopic();
            worker.settings.remove("iceberg.catalog.credential");
            worker.settings.putAll(Map.of(
                    "iceberg.catalog.url", gate.url(),
                    "iceberg.namespace", "bücher.neu",
                    "iceberg.catalog.rest.sigv4-enabled", "true",
                    "iceberg.catalog.rest.signing-name", "glue",
                    "iceberg.catalog.warehouse", "123456789012:s3tablescatalog/lake",
                    "s3.region", "eu-west-1",
                    "aws.access.key.id", SignatureCheck.KEY_ID,
                    "aws.secret.access.key", SignatureCheck.SECRET));
            worker.put(1, "Süd");
            worker.flush();
            assertThat(worker.rows()).containsExactly("1 Süd");

            worker.settings.put("aws.secret.access.key", "another");
            assertThatThrownBy(worker::rows).hasMessageContaining("refuses access");
        }
    }
}
