package dev.millrace.broker.request.controller;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.rule.AdminRules;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/** Lists the rights that the requests of the controller listener need. They are those of Kafka's controller. */
final class ControllerRules {

    private ControllerRules() {}

    /** @throws IllegalArgumentException for a request without a rule */
    static AccessRule<AbstractRequest, ApiMessage> of(ApiKeys key, Supplier<ClusterImage> image) {
        return switch (key) {
            case FETCH,
                    FETCH_SNAPSHOT,
                    VOTE,
                    BEGIN_QUORUM_EPOCH,
                    END_QUORUM_EPOCH,
                    UPDATE_RAFT_VOTER,
                    BROKER_REGISTRATION,
                    BROKER_HEARTBEAT,
                    CONTROLLER_REGISTRATION,
                    ALTER_PARTITION,
                    ALLOCATE_PRODUCER_IDS,
                    ASSIGN_REPLICAS_TO_DIRS -> AccessRule.cluster(AclOperation.CLUSTER_ACTION);
            case DESCRIBE_CLUSTER -> AccessRule.cluster(AclOperation.ALTER);
            default -> AdminRules.of(key, image);
        };
    }
}
