package dev.millrace.broker.request.cluster;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;

/** Handles DescribeCluster (key 60): lists the brokers, with their addresses for the client's listener. */
record DescribeClusterHandler(BrokerContext context)
        implements CheckingHandler<DescribeClusterRequest, DescribeClusterResponseData> {

    /** The endpoint type for brokers; type 2 stands for controllers (KIP-919). */
    private static final byte BROKERS = 1;

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CLUSTER;
    }

    @Override
    public void handle(
            ApiRequest<DescribeClusterRequest> request,
            Rights rights,
            ResponseCallback<DescribeClusterResponseData> callback) {
        DescribeClusterResponseData response = new DescribeClusterResponseData();
        byte wanted = request.body().data().endpointType();
        if (wanted != BROKERS) {
            callback.answer(response.setErrorCode(
                            wanted == 2
                                    ? Errors.MISMATCHED_ENDPOINT_TYPE.code()
                                    : Errors.UNSUPPORTED_ENDPOINT_TYPE.code())
                    .setErrorMessage("This is a broker listener: it can only describe brokers."));
            return;
        }
        ClusterImage image = context.image();
        response.setClusterId(image.clusterId()).setControllerId(context.nodeId());
        if (request.body().data().includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(rights.clusterOperations());
        }
        for (BrokerImage broker : image.brokers()) {
            BrokerImage.Endpoint endpoint = broker.endpoint(request.peer().listener());
            if (endpoint != null && (!broker.isFenced() || request.body().data().includeFencedBrokers())) {
                response.brokers()
                        .add(new DescribeClusterBroker()
                                .setBrokerId(broker.id())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port())
                                .setRack(broker.rack())
                                .setIsFenced(broker.isFenced()));
            }
        }
        callback.answer(response);
    }
}
