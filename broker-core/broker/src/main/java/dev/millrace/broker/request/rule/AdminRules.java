package dev.millrace.broker.request.rule;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.AccessRule;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/** The rules of the requests that a standalone node decides itself and a cluster node forwards to its controller. */
public final class AdminRules {

    private AdminRules() {}

    /**
     * Returns the rule of a request.
     *
     * @param image supplies the names and ids of the topics
     * @throws IllegalArgumentException if the request is not one for the controller
     */
    @SuppressWarnings("unchecked") // the caller expects the request and response types of this key
    public static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> of(
            ApiKeys key, Supplier<ClusterImage> image) {
        AccessRule<?, ?> rule = switch (key) {
            case CREATE_TOPICS -> new CreateTopicsRule();
            case DELETE_TOPICS -> new DeleteTopicsRule(image);
            case CREATE_PARTITIONS -> new CreatePartitionsRule();
            case ALTER_CONFIGS -> new AlterConfigsRule();
            case INCREMENTAL_ALTER_CONFIGS -> new IncrementalAlterConfigsRule();
            case ALTER_CLIENT_QUOTAS -> AccessRule.cluster(AclOperation.ALTER_CONFIGS);
            case DESCRIBE_QUORUM, LIST_PARTITION_REASSIGNMENTS -> AccessRule.cluster(AclOperation.DESCRIBE);
            case ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    ALTER_USER_SCRAM_CREDENTIALS,
                    UPDATE_FEATURES,
                    UNREGISTER_BROKER,
                    ADD_RAFT_VOTER,
                    REMOVE_RAFT_VOTER,
                    CREATE_ACLS,
                    DELETE_ACLS -> AccessRule.cluster(AclOperation.ALTER);
            default -> throw new IllegalArgumentException(key + " is not forwarded to the controller");
        };
        return (AccessRule<Q, R>) rule;
    }
}
