package dev.millrace.broker.authorizer;

import java.util.List;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/** Describes the node to an authorizer that starts. */
public record ServerInfo(
        ClusterResource clusterResource,
        int brokerId,
        List<Endpoint> endpoints,
        Endpoint interBrokerEndpoint,
        List<String> earlyStartListeners)
        implements AuthorizerServerInfo {}
