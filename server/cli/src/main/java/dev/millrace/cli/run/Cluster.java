package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.server.UserError;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** The cluster that the user has named for a run. */
final class Cluster {

    private static final int TIMEOUT_MS = 15_000;

    private Cluster() {}

    /**
     * Checks that the cluster answers, and accepts the login.
     *
     * @throws UserError when it does not; Kafka's clients would retry for minutes
     */
    static void requireReachable(BrokerAccess cluster) throws InterruptedException {
        try (Admin admin = cluster.admin(Map.of(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                TIMEOUT_MS,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                TIMEOUT_MS))) {
            admin.describeCluster().nodes().get();
        } catch (ExecutionException e) {
            throw new UserError(
                    cluster.refusal(Objects.requireNonNullElse(e.getCause(), e))
                            .orElse("no broker has answered on " + cluster.bootstrapServers() + " for "
                                    + TIMEOUT_MS / 1000 + " s: start one there, or correct --bootstrap-servers"),
                    e);
        }
    }
}
