package dev.millrace.server.login;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Logs in to a broker with one connection, on the caller's thread. An admin client would start a thread, log in twice, retry
 * until its time is up, and log a stack trace for each wrong password. Thread-safe.
 */
final class TrialLogin {

    /** Kafka's default for a request. The first login of a process loads the classes of TLS and SASL, which takes seconds on a busy machine. */
    static final int TIMEOUT_MS = 30_000;

    /** Even a busy broker gets its connections accepted by the operating system. A longer wait means that its machine is down. */
    private static final long CONNECT_TIMEOUT_MS = 5_000;

    private static final ConfigDef DEFINITION = AdminClientConfig.configDef();
    private static final Time TIME = Time.SYSTEM;

    /** The caller reports each failure. */
    private static final LogContext SILENT = new LogContext() {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    };

    /** Is tried last, so that a broker that is down delays one login only. */
    private volatile String silentAddress = "";

    /**
     * Logs in, and returns whether the user may alter the cluster.
     *
     * @throws IOException when no broker answers
     * @throws org.apache.kafka.common.errors.AuthenticationException when TLS or SASL fails
     */
    boolean mayAlterCluster(Map<String, Object> clientSettings) throws IOException {
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.putIfAbsent(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, CONNECT_TIMEOUT_MS);
        var config = new AbstractConfig(DEFINITION, settings, false);
        List<String> addresses = new ArrayList<>(config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG));
        String last = silentAddress;
        if (addresses.remove(last)) {
            addresses.add(last);
        }
        IOException failure = new IOException("No broker is configured");
        for (String address : addresses) {
            try {
                int operations = describeCluster(config, address).clusterAuthorizedOperations();
                return (operations & (1 << AclOperation.ALTER.code())) != 0;
            } catch (IOException e) {
                silentAddress = address;
                failure = e;
            }
        }
        throw failure;
    }

    private static DescribeClusterResponseData describeCluster(AbstractConfig config, String address)
            throws IOException {
        var node = new Node(0, Utils.getHost(address), Utils.getPort(address));
        try (Metrics metrics = new Metrics();
                NetworkClient client = ClientUtils.createNetworkClient(
                        config,
                        "millrace-http-login",
                        metrics,
                        "http-login",
                        SILENT,
                        new ApiVersions(),
                        TIME,
                        1,
                        TIMEOUT_MS,
                        null,
                        new ManualMetadataUpdater(List.of(node)),
                        new DefaultHostResolver(),
                        null,
                        null)) {
            if (!NetworkClientUtils.awaitReady(client, node, TIME, TIMEOUT_MS)) {
                throw new IOException(address + " did not answer within " + TIMEOUT_MS + " ms");
            }
            var body = new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true);
            ClientRequest request = client.newClientRequest(
                    node.idString(), new DescribeClusterRequest.Builder(body), TIME.milliseconds(), true);
            var response = (DescribeClusterResponse)
                    NetworkClientUtils.sendAndReceive(client, request, TIME).responseBody();
            Errors.forCode(response.data().errorCode()).maybeThrow();
            return response.data();
        }
    }
}
