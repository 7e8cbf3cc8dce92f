package dev.millrace.broker.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.BrokerConfig;
import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.peer.ConnectionRefusedException;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Node n listens on port n. */
class QuorumDiscoveryTest implements PeerNetwork {
    private final ManualLoop loop = new ManualLoop();
    private final Map<Integer, DescribeClusterResponseData> running =
            new HashMap<>(Map.of(1, undecided(1), 2, undecided(2), 3, undecided(3)));
    private final List<String> waits = new ArrayList<>();

    @Test
    void only_the_lowest_of_the_new_nodes_founds_the_cluster() {
        assertThat(discover(1, null))
                .isCompletedWithValueMatching(outcome -> outcome.quorum() == QuorumDiscovery.Quorum.NEW);
        assertThat(discover(2, null)).isNotDone();
    }

    @Test
    void no_cluster_is_founded_while_a_listed_controller_is_silent() {
        running.remove(3);

        assertThat(discover(1, null)).isNotDone();
    }

    @Test
    void a_waiting_node_tells_its_listener_why() {
        running.remove(3);
        assertThat(discover(1, null)).isNotDone();

        loop.advance(6_000);

        assertThat(waits).singleElement().asString().startsWith("Waiting to ");
    }

    @Test
    void no_cluster_is_founded_beside_one_without_a_leader() {
        running.put(3, new DescribeClusterResponseData().setClusterId("old"));

        assertThat(discover(1, null)).isNotDone();
    }

    @Test
    void a_node_with_data_goes_before_a_lower_id() {
        running.get(3).setClusterId("old");

        assertThat(discover(1, null)).isNotDone();
        assertThat(discover(3, "old")).isCompletedWithValueMatching(outcome -> "old".equals(outcome.clusterId()));
    }

    @Test
    void two_standalone_nodes_are_not_merged() {
        running.get(3).setClusterId("other");

        assertThatThrownBy(() -> discover(1, "old").getNow(null)).hasMessageContaining("belongs to other");
    }

    @Test
    void two_controllers_with_one_id_are_refused() {
        running.put(2, undecided(1));

        assertThatThrownBy(() -> discover(1, null).getNow(null))
                .hasMessageContaining("two of the listed controllers have this id");
    }

    private CompletableFuture<QuorumDiscovery.Outcome> discover(int nodeId, @Nullable String standaloneId) {
        BrokerProperties settings = new BrokerProperties(
                Map.of("controller.quorum.bootstrap.servers", "a:1,b:2,c:3"), BrokerConfig.defaults());
        var outcome = new QuorumDiscovery(
                        ClusterSettings.of(settings, nodeId),
                        loop,
                        this,
                        standaloneId,
                        standaloneId != null,
                        waits::add)
                .start();
        loop.advance(1_000);
        return outcome;
    }

    private static DescribeClusterResponseData undecided(int nodeId) {
        return new DescribeClusterResponseData()
                .setErrorCode(Errors.NOT_CONTROLLER.code())
                .setControllerId(nodeId);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R extends AbstractResponse> void send(
            Node to, AbstractRequest.Builder<?> request, long timeoutMs, ResponseCallback<R> callback) {
        if (!running.containsKey(to.port())) {
            callback.fail(new ConnectionRefusedException(to.host()));
        } else if (request.apiKey() == ApiKeys.DESCRIBE_CLUSTER) {
            callback.answer((R) new DescribeClusterResponse(running.get(to.port())));
        } else {
            callback.answer((R) request.build().getErrorResponse(Errors.NOT_LEADER_OR_FOLLOWER.exception()));
        }
    }
}
