package dev.millrace.connector.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.apache.iceberg.BaseTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
}
