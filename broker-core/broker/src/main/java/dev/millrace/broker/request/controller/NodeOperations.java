package dev.millrace.broker.request.controller;

import dev.millrace.broker.metadata.quorum.kraft.RaftNode;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.MismatchedEndpointTypeException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.ControllerRegistrationResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The controller's requests about nodes: the Raft protocol, registrations and heartbeats. */
final class NodeOperations {
    private NodeOperations() {}

    static CompletableFuture<ApiMessage> raft(ControllerCall call) {
        // kafka-raft would index into the empty list, and its exception would stop this node.
        if (call.data() instanceof FetchSnapshotRequestData fetch
                && (fetch.topics().size() != 1
                        || fetch.topics().get(0).partitions().size() != 1)) {
            throw new InvalidRequestException("FetchSnapshot must name one partition.");
        }
        return call.services.raft().handle(call.request.peer().listener(), call.request.header(), call.data());
    }

    static CompletableFuture<DescribeClusterResponseData> describeCluster(ControllerCall call) {
        if (call.<DescribeClusterRequestData>data().endpointType() != EndpointType.CONTROLLER.id()) {
            throw new MismatchedEndpointTypeException(
                    "This is a controller listener: it can only describe controllers.");
        }
        RaftNode raft = call.services.raft();
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setEndpointType(EndpointType.CONTROLLER.id())
                .setClusterId(raft.member().clusterId())
                .setControllerId(raft.leader().map(Node::id).orElse(-1));
        for (Node controller :
                call.services.images().controllers(call.request.peer().listener())) {
            response.brokers()
                    .add(new DescribeClusterResponseData.DescribeClusterBroker()
                            .setBrokerId(controller.id())
                            .setHost(controller.host())
                            .setPort(controller.port()));
        }
        return CompletableFuture.completedFuture(response);
    }

    static CompletableFuture<BrokerRegistrationResponseData> registerBroker(ControllerCall call) {
        return call.controller
                .registerBroker(call.context, call.data())
                .thenApply(reply -> new BrokerRegistrationResponseData().setBrokerEpoch(reply.epoch()));
    }

    static CompletableFuture<BrokerHeartbeatResponseData> heartbeat(ControllerCall call) {
        BrokerHeartbeatRequestData request = call.data();
        call.services.onHeartbeat().accept(request.brokerId());
        return call.controller
                .processBrokerHeartbeat(call.context, request)
                .thenApply(reply -> new BrokerHeartbeatResponseData()
                        .setIsCaughtUp(reply.isCaughtUp())
                        .setIsFenced(reply.isFenced())
                        .setShouldShutDown(reply.shouldShutDown()));
    }

    static CompletableFuture<UnregisterBrokerResponseData> unregisterBroker(ControllerCall call) {
        return call.controller
                .unregisterBroker(
                        call.context, call.<UnregisterBrokerRequestData>data().brokerId())
                .thenApply(done -> new UnregisterBrokerResponseData());
    }

    static CompletableFuture<ControllerRegistrationResponseData> registerController(ControllerCall call) {
        return call.controller
                .registerController(call.context, call.data())
                .thenApply(done -> new ControllerRegistrationResponseData());
    }
}
