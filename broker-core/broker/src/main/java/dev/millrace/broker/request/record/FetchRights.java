package dev.millrace.broker.request.record;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.Rights;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Decides which topics one fetch request may read: a consumer needs READ on each, and a follower CLUSTER_ACTION. Covers
 * all topics of the request's session, so a revoked right ends a running fetch session's access. One thread at a time.
 */
final class FetchRights {

    private final boolean usesTopicIds;
    private final boolean trustedFollower;

    /** Null for a request that claims to be a follower's. */
    private final @Nullable Predicate<String> readable;

    FetchRights(FetchRequest request, boolean usesTopicIds, Rights rights) {
        this.usesTopicIds = usesTopicIds;
        this.trustedFollower = request.isFromFollower() && rights.allowsOnCluster(AclOperation.CLUSTER_ACTION);
        this.readable = request.isFromFollower() ? null : rights.permitted(AclOperation.READ, ResourceType.TOPIC);
    }

    boolean isTrustedFollower() {
        return trustedFollower;
    }

    /** Returns the error for all partitions of the topic, or NONE. */
    Errors check(FetchRequestData.FetchTopic topic, ClusterImage image) {
        if (readable == null) {
            return trustedFollower ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        String name = topic.topic();
        if (usesTopicIds) {
            TopicImage known = image.topic(topic.topicId());
            if (known == null) {
                return Errors.UNKNOWN_TOPIC_ID;
            }
            name = known.name();
        }
        return readable.test(name) ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
    }
}
