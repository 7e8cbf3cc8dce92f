package dev.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.testing.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a script in place of the server. */
class LocalClusterTest {

    @TempDir
    Path folder;

    private final List<String> progress = new ArrayList<>();
    private final int port = FreePorts.firstOf(4);
    private final HttpPorts http = new HttpPorts(FreePorts.firstOf(2), HttpPorts.Kind.HTTP);
    private String script = "echo 'Waiting to find the cluster' >start.waiting; echo >start.ready; exec sleep 600";

    private Path data() {
        return folder.resolve("my cluster");
    }

    private LocalCluster cluster() {
        return new LocalCluster(data(), progress::add);
    }

    private void start(int nodes) throws Exception {
        Path launcher = Files.writeString(folder.resolve("launcher"), "#!/bin/sh\n" + script + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        cluster().start(launcher, nodes, port, http, false);
    }

    @AfterEach
    void stop() throws Exception {
        if (new ClusterFolder(data()).layout().isPresent()) {
            cluster().stop(null);
        }
    }

    @Test
    void starts_only_the_stopped_node_again() throws Exception {
        start(2);
        progress.clear();

        cluster().stop(2);
        start(2);

        assertThat(progress)
                .containsExactly(
                        "stopping node 2", "starting node 2", "node 2: Waiting to find the cluster", "node 2 is ready");
    }

    @Test
    void reports_the_last_line_of_a_node_that_was_ready_in_an_earlier_run() throws Exception {
        start(1);
        cluster().stop(null);
        script = "echo 'a wrong setting'";

        assertThatThrownBy(() -> start(1)).hasMessageStartingWith("node 1 has ended: a wrong setting");
    }

    @Test
    void prefers_the_failure_that_a_node_reports_to_its_last_line() {
        script = "echo 'a wrong setting' >start.failed; echo 'closed'";

        assertThatThrownBy(() -> start(1)).hasMessageStartingWith("node 1 has ended: a wrong setting");
    }

    @Test
    void refuses_another_number_of_nodes() throws Exception {
        start(1);

        assertThatThrownBy(() -> start(2)).hasMessageContaining("has -n 1");
    }

    @Test
    void refuses_a_port_for_schemas_for_an_existing_cluster() throws Exception {
        start(1);

        assertThatThrownBy(() -> cluster()
                        .start(
                                folder.resolve("launcher"),
                                null,
                                null,
                                new HttpPorts(port + 2, HttpPorts.Kind.SCHEMAS),
                                false))
                .hasMessageContainingAll("--schemas-port is for a new cluster", "process.roles");
    }

    @Test
    void refuses_to_call_an_open_cluster_secure() throws Exception {
        start(1);

        assertThatThrownBy(() -> cluster().start(folder.resolve("launcher"), null, null, null, true))
                .hasMessageStartingWith("--secure is for a new cluster");
    }

    @Test
    void refuses_a_busy_port_and_leaves_no_folder() throws Exception {
        try (var busy = new ServerSocket(port + 2, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> start(2)).hasMessageStartingWith("port " + busy.getLocalPort() + " of node 2");
        }
        assertThat(data()).doesNotExist();
    }

    @Test
    void refuses_a_folder_with_other_files() throws Exception {
        Files.createDirectories(data().resolve("letters"));

        assertThatThrownBy(() -> start(1)).hasMessageContaining("has files, but no cluster");
    }

    @Test
    void does_not_mistake_a_later_process_with_the_same_pid_for_a_node() throws Exception {
        assertThat(new ProcessIdentity(ProcessHandle.current().pid(), "earlier").find())
                .isEmpty();
    }
}
