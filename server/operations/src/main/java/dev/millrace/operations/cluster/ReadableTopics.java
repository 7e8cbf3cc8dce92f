package dev.millrace.operations.cluster;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Keeps optional fetches away from the topics that a client may not read, since each refusal is a line in the brokers' audit
 * log. It asks the brokers only after a first refusal. Any thread.
 */
public final class ReadableTopics {

    private final ClusterClient client;
    private volatile boolean limited;

    public ReadableTopics(ClusterClient client) {
        this.client = client;
    }

    public void onFailure(KafkaException failure) {
        if (failure instanceof AuthorizationException) {
            limited = true;
        }
    }

    /** Returns those of the topics that are worth a fetch. */
    public Set<String> among(Collection<String> topics, Deadline deadline) {
        if (!limited || topics.isEmpty()) {
            return Set.copyOf(topics);
        }
        var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        return deadline.awaitEach(client.admin().describeTopics(topics, options).topicNameValues()).values().stream()
                .filter(topic -> topic.authorizedOperations() != null
                        && topic.authorizedOperations().contains(AclOperation.READ))
                .map(TopicDescription::name)
                .collect(Collectors.toSet());
    }
}
