package dev.millrace.broker.membership;

import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.HeapFeature;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.ControllerRegistrationRequestData;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.ControllerRegistrationRequest;
import org.jspecify.annotations.Nullable;

/**
 * The facts with which a node registers.
 *
 * @param incarnation random; differs for each start of the process
 * @param logDirs the ids of the usable log directories, by path
 * @param brokerEndpoints empty without the broker role
 * @param controllerEndpoints empty without the controller role
 * @param heapBytes limits the partitions that the controller gives to the broker
 */
public record NodeIdentity(
        String clusterId,
        Uuid incarnation,
        Uuid metadataDirectory,
        Map<String, Uuid> logDirs,
        @Nullable String rack,
        List<Endpoint> brokerEndpoints,
        List<Endpoint> controllerEndpoints,
        long heapBytes) {

    BrokerRegistrationRequest.Builder brokerRegistration(int nodeId, long previousEpoch) {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData()
                .setBrokerId(nodeId)
                .setClusterId(clusterId)
                .setIncarnationId(incarnation)
                .setRack(rack)
                .setLogDirs(logDirs.values().stream().sorted().toList())
                .setPreviousBrokerEpoch(previousEpoch);
        brokerEndpoints.forEach(endpoint -> request.listeners()
                .add(new BrokerRegistrationRequestData.Listener()
                        .setName(endpoint.listener())
                        .setHost(endpoint.host())
                        .setPort(endpoint.port())
                        .setSecurityProtocol(endpoint.securityProtocol().id)));
        ClusterFeatures.all()
                .forEach(feature -> request.features()
                        .add(new BrokerRegistrationRequestData.Feature()
                                .setName(feature.name())
                                .setMinSupportedVersion(feature.minLevel())
                                .setMaxSupportedVersion(feature.maxLevel())));
        request.features()
                .add(new BrokerRegistrationRequestData.Feature()
                        .setName(HeapFeature.NAME)
                        .setMaxSupportedVersion(HeapFeature.levelOf(heapBytes)));
        return new BrokerRegistrationRequest.Builder(request);
    }

    ControllerRegistrationRequest.Builder controllerRegistration(int nodeId) {
        ControllerRegistrationRequestData request =
                new ControllerRegistrationRequestData().setControllerId(nodeId).setIncarnationId(incarnation);
        controllerEndpoints.forEach(endpoint -> request.listeners()
                .add(new ControllerRegistrationRequestData.Listener()
                        .setName(endpoint.listener())
                        .setHost(endpoint.host())
                        .setPort(endpoint.port())
                        .setSecurityProtocol(endpoint.securityProtocol().id)));
        ClusterFeatures.all()
                .forEach(feature -> request.features()
                        .add(new ControllerRegistrationRequestData.Feature()
                                .setName(feature.name())
                                .setMinSupportedVersion(feature.minLevel())
                                .setMaxSupportedVersion(feature.maxLevel())));
        return new ControllerRegistrationRequest.Builder(request);
    }
}
