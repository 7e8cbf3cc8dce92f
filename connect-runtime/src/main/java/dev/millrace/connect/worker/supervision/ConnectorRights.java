package dev.millrace.connect.worker.supervision;

import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Names the rights that a connector lacks, for the refusals that its consumer or producer throws. */
final class ConnectorRights {

    private ConnectorRights() {}

    /** Returns the failure with a remedy if an ACL is missing, and else unchanged. */
    static Throwable explain(Throwable failure, Map<String, String> config) {
        return MissingAclException.of(failure, refusal -> Login.CONNECTOR.needs(lacking(refusal, config)))
                .map(Throwable.class::cast)
                .orElse(failure);
    }

    private static List<Right> lacking(AuthorizationException refusal, Map<String, String> config) {
        if (refusal instanceof GroupAuthorizationException group && group.groupId() != null) {
            return List.of(Right.onGroup(READ, group.groupId()));
        }
        if (!(refusal instanceof TopicAuthorizationException topics)) {
            return List.of();
        }
        boolean sink = Stream.of(ConnectorDefinition.TOPICS, ConnectorDefinition.TOPICS_REGEX)
                .anyMatch(setting -> !config.getOrDefault(setting, "").isBlank());
        return topics.unauthorizedTopics().stream()
                .sorted()
                .map(topic -> Right.onTopic(
                        sink && !topic.equals(config.get(ConnectorDefinition.DLQ_TOPIC)) ? READ : WRITE, topic))
                .toList();
    }
}
