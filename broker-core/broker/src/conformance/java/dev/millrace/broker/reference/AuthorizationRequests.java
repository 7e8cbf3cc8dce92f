package dev.millrace.broker.reference;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_RAFT_VOTER;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CLIENT_QUOTAS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_REPLICA_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLIENT_QUOTAS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLUSTER;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_QUORUM;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
import static org.apache.kafka.common.protocol.ApiKeys.ELECT_LEADERS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.EXPIRE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LEAVE_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_CONFIG_RESOURCES;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_DELETE;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.PUSH_TELEMETRY;
import static org.apache.kafka.common.protocol.ApiKeys.REMOVE_RAFT_VOTER;
import static org.apache.kafka.common.protocol.ApiKeys.RENEW_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.SYNC_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.UNREGISTER_BROKER;
import static org.apache.kafka.common.protocol.ApiKeys.UPDATE_FEATURES;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_TXN_MARKERS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The requests that every user of the authorization script sends. Most name a topic or group that users with partial
 * rights may use, one that they may not, and a missing one of each kind. An allowed request changes nothing that would
 * reach the brokers with a delay: it only validates, or fails for another reason.
 */
final class AuthorizationRequests {

    private static final String RECORDS = RecordScripts.batch("a");
    private static final String UNKNOWN_PRODUCER = "producerId:99999,producerEpoch:0";
    private static final List<String> OPEN_AND_CLOSED = List.of("open", "closed");
    private static final String GROUPS = "['open','closed','open-missing','closed-missing']";
    private static final String ACL_FILTER =
            "resourceTypeFilter:1,resourceNameFilter:null,patternTypeFilter:1,principalFilter:'User:%s',hostFilter:null,operation:1,permissionType:1";

    /**
     * One request, for a range of versions.
     *
     * @param view selects the part of the response that is compared
     */
    record Step(String title, ApiKeys key, int from, int to, String json, UnaryOperator<JsonNode> view) {}

    private final Map<String, Uuid> topics;
    private final List<Step> steps = new ArrayList<>();

    private AuthorizationRequests(Map<String, Uuid> topics) {
        this.topics = topics;
    }

    /** @param topics the ids by name; missing topics have made-up ids */
    static List<Step> of(Map<String, Uuid> topics) {
        AuthorizationRequests requests = new AuthorizationRequests(topics);
        requests.records();
        requests.topics();
        requests.configs();
        requests.groups();
        OPEN_AND_CLOSED.forEach(requests::members);
        OPEN_AND_CLOSED.forEach(requests::producers);
        requests.transactions();
        requests.cluster();
        requests.security();
        OPEN_AND_CLOSED.forEach(requests::shareGroups);
        requests.shareStates();
        return requests.steps;
    }

    private void records() {
        add(
                "topics",
                PRODUCE,
                "{acks:-1,timeoutMs:30000,topicData:%s}"
                        .formatted(each("{name:'NAME',topicId:'ID',partitionData:[{index:0,records:RECORDS}]}")
                                .replace("RECORDS", RECORDS)));
        String fetch = "maxWaitMs:0,maxBytes:100000,topics:"
                + each("{topic:'NAME',topicId:'ID',partitions:[{partition:1,fetchOffset:0,partitionMaxBytes:1000}]}");
        add("as a consumer", FETCH, "{" + fetch + "}");
        add("as a follower", FETCH, "{replicaId:7,replicaState:{replicaId:7,replicaEpoch:1}," + fetch + "}");
        add(
                "topics",
                LIST_OFFSETS,
                "{replicaId:-1,topics:%s}"
                        .formatted(each("{name:'NAME',partitions:[{partitionIndex:1,timestamp:-1}]}")));
        add(
                "topics",
                OFFSET_FOR_LEADER_EPOCH,
                "{topics:%s}".formatted(each("{topic:'NAME',partitions:[{partition:1,leaderEpoch:0}]}")));
        add(
                "topics",
                DELETE_RECORDS,
                "{timeoutMs:30000,topics:%s}"
                        .formatted(each("{name:'NAME',partitions:[{partitionIndex:1,offset:0}]}")));
        add("topics", DESCRIBE_PRODUCERS, "{topics:%s}".formatted(each("{name:'NAME',partitionIndexes:[1]}")));
        add("an invalid name", DESCRIBE_PRODUCERS, "{topics:[{name:'?',partitionIndexes:[1]}]}");
    }

    private void topics() {
        String metadata =
                "{allowAutoTopicCreation:false,includeClusterAuthorizedOperations:true,includeTopicAuthorizedOperations:true,topics:%s}";
        UnaryOperator<JsonNode> brief = counting("partitions");
        add("all topics", METADATA, 0, 0, "{topics:[]}", brief);
        add("all topics", METADATA, 1, ScriptClient.LATEST, metadata.formatted("null"), brief);
        add("by name", METADATA, 4, ScriptClient.LATEST, metadata.formatted(each("{name:'NAME'}")), brief);
        add("by id", METADATA, 12, ScriptClient.LATEST, metadata.formatted(each("{name:null,topicId:'ID'}")), brief);
        add("all topics", DESCRIBE_TOPIC_PARTITIONS, "{}", brief);
        add("by name", DESCRIBE_TOPIC_PARTITIONS, "{topics:%s}".formatted(each("{name:'NAME'}")), brief);
        add("a page of all topics", DESCRIBE_TOPIC_PARTITIONS, "{responsePartitionLimit:2}", brief);
        add(
                "a page by name",
                DESCRIBE_TOPIC_PARTITIONS,
                "{responsePartitionLimit:1,topics:[{name:'closed'},{name:'open'},{name:'open-denied'}]}",
                brief);
        String created = "{name:'NAME',numPartitions:1,replicationFactor:1}";
        String createTopics = "{validateOnly:true,timeoutMs:30000,topics:%s}";
        add("topics", CREATE_TOPICS, createTopics.formatted(each(created)), counting("configs"));
        add(
                "duplicates and the metadata log",
                CREATE_TOPICS,
                createTopics.formatted(each(created, "closed-new", "closed-new", "__cluster_metadata")));
        String createPartitions = "{validateOnly:true,timeoutMs:30000,topics:%s}";
        String grown = "{name:'NAME',count:3,assignments:null}";
        add("topics", CREATE_PARTITIONS, createPartitions.formatted(each(grown)));
        add("duplicates", CREATE_PARTITIONS, createPartitions.formatted(each(grown, "closed", "closed")));
        String[] missing = {"open-missing", "closed-missing", "closed", "closed"};
        add(
                "missing topics and duplicates",
                DELETE_TOPICS,
                "{timeoutMs:30000,topicNames:%s,topics:%s}"
                        .formatted(each("'NAME'", missing), each("{name:'NAME'}", missing)));
        add(
                "missing and duplicate ids",
                DELETE_TOPICS,
                6,
                ScriptClient.LATEST,
                "{timeoutMs:30000,topics:%s}".formatted(each("{name:null,topicId:'ID'}", missing)));
        add(
                "a name with an id, and neither",
                DELETE_TOPICS,
                6,
                ScriptClient.LATEST,
                "{timeoutMs:30000,topics:[{name:'closed',topicId:'%s'},{name:null}]}".formatted(topics.get("closed")));
    }

    private void configs() {
        List<String> resources = List.of(
                "resourceType:2,resourceName:'open'",
                "resourceType:2,resourceName:'closed'",
                "resourceType:2,resourceName:'open-missing'",
                "resourceType:2,resourceName:'closed-missing'",
                "resourceType:32,resourceName:'open'",
                "resourceType:32,resourceName:'closed'",
                "resourceType:4,resourceName:'1'",
                "resourceType:4,resourceName:''",
                "resourceType:16,resourceName:'open'");
        String loggers = "resourceType:8,resourceName:'1'";
        String all =
                resources.stream().map(resource -> "{" + resource + ",MORE}").collect(Collectors.joining(","));
        add(
                "resources",
                DESCRIBE_CONFIGS,
                "{resources:[%s,{%s,MORE}]}"
                        .formatted(all, loggers)
                        .replace("MORE", "configurationKeys:['retention.ms','num.io.threads']"),
                counting("configs"));
        add(
                "resources",
                ALTER_CONFIGS,
                "{validateOnly:true,resources:[%s]}".formatted(all).replace("MORE", "configs:[]"));
        add(
                "resources",
                INCREMENTAL_ALTER_CONFIGS,
                "{validateOnly:true,resources:[%s,{%s,MORE}]}"
                        .formatted(all, loggers)
                        .replace("MORE", "configs:[]"));
        add(
                "an invalid change",
                INCREMENTAL_ALTER_CONFIGS,
                "{resources:[{resourceType:2,resourceName:'closed',configs:[{name:'retention.ms',value:null}]}]}");
        add("everything", LIST_CONFIG_RESOURCES, "{}");
    }

    private void groups() {
        for (int type = 0; type <= 1; type++) {
            for (String key : OPEN_AND_CLOSED) {
                add(key + " of type " + type, FIND_COORDINATOR, type, 3, "{keyType:%d,key:'%s'}".formatted(type, key));
            }
            add(
                    "keys of type " + type,
                    FIND_COORDINATOR,
                    4,
                    ScriptClient.LATEST,
                    "{keyType:%d,coordinatorKeys:%s}".formatted(type, GROUPS));
        }
        add("all groups", LIST_GROUPS, "{}");
        add("groups", DESCRIBE_GROUPS, "{includeAuthorizedOperations:true,groups:%s}".formatted(GROUPS));
        add(
                "groups",
                CONSUMER_GROUP_DESCRIBE,
                "{includeAuthorizedOperations:true,groupIds:['open-reads-open','open-reads-closed','closed-reads-open','open-missing']}",
                counting("members"));
        add(
                "groups",
                DELETE_GROUPS,
                "{groupsNames:['open-reads-open','closed-reads-open','closed-reads-open','open-missing','closed-missing']}");
        String wanted = each("{name:'NAME',topicId:'ID',partitionIndexes:[0]}");
        String byName = each("{name:'NAME',partitionIndexes:[0]}");
        for (String group : OPEN_AND_CLOSED) {
            add(
                    "topics of " + group,
                    OFFSET_FETCH,
                    "{groupId:'%s',topics:%s,groups:[{groupId:'%s',topics:%s}]}"
                            .formatted(group, byName, group, wanted));
            add(
                    "all of " + group,
                    OFFSET_FETCH,
                    2,
                    ScriptClient.LATEST,
                    "{groupId:'%s',topics:null,groups:[{groupId:'%s',topics:null}]}".formatted(group, group));
        }
        add(
                "only a closed topic",
                OFFSET_FETCH,
                8,
                ScriptClient.LATEST,
                "{groups:[{groupId:'open',topics:%s},{groupId:'closed',topics:null}]}"
                        .formatted(each("{name:'NAME',topicId:'ID',partitionIndexes:[0]}", "closed")));
    }

    private void members(String group) {
        String member = "groupId:'" + group + "',memberId:'unknown'";
        add(
                group,
                JOIN_GROUP,
                "{" + member + ",sessionTimeoutMs:1,protocolType:'consumer',protocols:[{name:'range'}]}");
        add(group, SYNC_GROUP, "{" + member + ",generationId:1,protocolType:'consumer',protocolName:'range'}");
        add(group + " without a protocol", SYNC_GROUP, 5, ScriptClient.LATEST, "{" + member + ",generationId:1}");
        add(group, HEARTBEAT, "{" + member + ",generationId:1}");
        add(group, LEAVE_GROUP, "{" + member + ",members:[{memberId:'unknown'}]}");
        add(
                group,
                OFFSET_COMMIT,
                "{groupId:'%s',topics:%s}"
                        .formatted(
                                group,
                                each("{name:'NAME',topicId:'ID',partitions:[{partitionIndex:0,committedOffset:1}]}")));
        add(
                group,
                OFFSET_DELETE,
                "{groupId:'%s',topics:%s}".formatted(group, each("{name:'NAME',partitions:[{partitionIndex:1}]}")));
        for (String topic : OPEN_AND_CLOSED) {
            add(
                    group + " subscribes to " + topic,
                    CONSUMER_GROUP_HEARTBEAT,
                    "{groupId:'%s-reads-open',memberId:'unknown',memberEpoch:5,subscribedTopicNames:['open','%s']}"
                            .formatted(group, topic));
        }
    }

    /** The groups are classic ones, and the fetched partitions don't exist, so no share group comes into being. */
    private void shareGroups(String group) {
        String member = "groupId:'" + group + "',memberId:'unknown'";
        for (String topic : OPEN_AND_CLOSED) {
            add(
                    group + " subscribes to " + topic,
                    ApiKeys.SHARE_GROUP_HEARTBEAT,
                    "{%s,memberEpoch:5,subscribedTopicNames:['%s']}".formatted(member, topic));
        }
        add(group, ApiKeys.SHARE_GROUP_DESCRIBE, "{groupIds:['" + group + "']}");
        String partitions = "{topicId:'ID',partitions:[{partitionIndex:9%s}]}";
        add(
                group,
                ApiKeys.SHARE_FETCH,
                "{%s,maxRecords:1,topics:%s}"
                        .formatted(member, each(partitions.formatted(""), "open", "closed", "open-denied")));
        String accepted = partitions.formatted(",acknowledgementBatches:[{acknowledgeTypes:[1]}]");
        add(
                group,
                ApiKeys.SHARE_ACKNOWLEDGE,
                "{%s,shareSessionEpoch:-1,topics:%s}"
                        .formatted(member, each(accepted, "open", "closed", "open-denied")));
        add(
                group,
                ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                "{groups:[{groupId:'%s',topics:%s}]}"
                        .formatted(group, each("{topicName:'NAME',partitions:[0]}", "open-missing", "closed-missing")));
        add(
                group,
                ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                "{groupId:'%s',topics:%s}".formatted(group, each("{topicName:'NAME',partitions:[{}]}")));
        add(
                group,
                ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                "{groupId:'%s',topics:%s}".formatted(group, each("{topicName:'NAME'}")));
    }

    private void shareStates() {
        add("a share-partition", FIND_COORDINATOR, 6, ScriptClient.LATEST, "{keyType:2,coordinatorKeys:['invalid']}");
        for (int id = ApiKeys.INITIALIZE_SHARE_GROUP_STATE.id; id <= ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY.id; id++) {
            add(
                    "a partition",
                    ApiKeys.forId(id),
                    "{groupId:'open',topics:%s}".formatted(each("{topicId:'ID',partitions:[{}]}", "open")));
        }
    }

    private void producers(String id) {
        String producer = "transactionalId:'" + id + "'," + UNKNOWN_PRODUCER;
        add(id, INIT_PRODUCER_ID, "{transactionalId:'" + id + "',transactionTimeoutMs:0}");
        add("in transaction " + id, PRODUCE, transactional("'" + id + "'"));
        add(
                id,
                ADD_PARTITIONS_TO_TXN,
                0,
                3,
                "{v3AndBelowTransactionalId:'%s',v3AndBelowProducerId:99999,v3AndBelowTopics:%s}"
                        .formatted(
                                id,
                                each(
                                        "{name:'NAME',partitions:[0]}",
                                        "open",
                                        "closed",
                                        "open-missing",
                                        "closed-missing",
                                        "__consumer_offsets")));
        add(id, END_TXN, "{" + producer + "}");
        for (String group : OPEN_AND_CLOSED) {
            add(id + " with group " + group, ADD_OFFSETS_TO_TXN, "{" + producer + ",groupId:'" + group + "'}");
            add(
                    id + " with group " + group,
                    TXN_OFFSET_COMMIT,
                    "{%s,groupId:'%s',topics:%s}"
                            .formatted(
                                    producer,
                                    group,
                                    each("{name:'NAME',partitions:[{partitionIndex:9,committedOffset:1}]}")));
        }
    }

    private String transactional(String transactionalId) {
        return "{transactionalId:%s,acks:-1,timeoutMs:30000,topicData:%s}"
                .formatted(
                        transactionalId,
                        each("{name:'NAME',topicId:'ID',partitionData:[{index:0,records:RECORDS}]}", "open", "closed"))
                .replace("RECORDS", RecordScripts.batch(99999, (short) 0, 0, true, "a"));
    }

    private void transactions() {
        add("an idempotent producer", INIT_PRODUCER_ID, "{transactionalId:null,transactionTimeoutMs:60000}");
        add("in a transaction without an id", PRODUCE, transactional("null"));
        add(
                "as a broker",
                ADD_PARTITIONS_TO_TXN,
                4,
                ScriptClient.LATEST,
                "{transactions:[{transactionalId:'open',%s,verifyOnly:true,topics:[{name:'closed',partitions:[0]}]}]}"
                        .formatted(UNKNOWN_PRODUCER));
        add(
                "a marker",
                WRITE_TXN_MARKERS,
                "{markers:[{%s,topics:[{name:'open-missing',partitionIndexes:[0]}]}]}".formatted(UNKNOWN_PRODUCER));
        add("ids", DESCRIBE_TRANSACTIONS, "{transactionalIds:%s}".formatted(GROUPS));
        add("all ids", LIST_TRANSACTIONS, "{}");
    }

    private void cluster() {
        add(
                "versions",
                API_VERSIONS,
                "{clientSoftwareName:'a',clientSoftwareVersion:'1'}",
                answer -> ((ObjectNode) answer).retain("errorCode"));
        add("the cluster", DESCRIBE_CLUSTER, "{includeClusterAuthorizedOperations:true}");
        add("a partition", DESCRIBE_LOG_DIRS, "{topics:[{topic:'closed',partitions:[1]}]}");
        add("a partition", ALTER_REPLICA_LOG_DIRS, "{dirs:[{path:'/missing',topics:[{name:'open',partitions:[0]}]}]}");
        add("a partition", ELECT_LEADERS, "{timeoutMs:30000,topicPartitions:[{topic:'open',partitions:[0]}]}");
        add("all partitions", ELECT_LEADERS, "{timeoutMs:30000,topicPartitions:null}");
        add(
                "a partition",
                ALTER_PARTITION_REASSIGNMENTS,
                "{topics:[{name:'open',partitions:[{partitionIndex:0,replicas:null}]}]}");
        add("all partitions", LIST_PARTITION_REASSIGNMENTS, "{topics:null}");
        add("a feature", UPDATE_FEATURES, "{featureUpdates:[{feature:'missing',maxVersionLevel:1}]}");
        add("a broker", UNREGISTER_BROKER, "{brokerId:77}");
        add("a topic", DESCRIBE_QUORUM, "{topics:[{topicName:'missing',partitions:[{partitionIndex:0}]}]}");
        String voter = "clusterId:'other',voterId:9,voterDirectoryId:'AAAAAAAAAAAAAAAAAAAAAQ'";
        add("a voter", ADD_RAFT_VOTER, "{" + voter + ",timeoutMs:1000}");
        add("a voter", REMOVE_RAFT_VOTER, "{" + voter + "}");
    }

    private void security() {
        add("a user's ACLs", DESCRIBE_ACLS, "{" + ACL_FILTER.formatted("cluster_read") + "}");
        add(
                "an ACL that exists",
                CREATE_ACLS,
                "{creations:[%s]}".formatted(User.PARTIAL.acls().get(0).creation(User.PARTIAL.name())));
        add("no match", DELETE_ACLS, "{filters:[{" + ACL_FILTER.formatted("missing") + "}]}");
        add("all quotas", DESCRIBE_CLIENT_QUOTAS, "{}");
        add(
                "a quota",
                ALTER_CLIENT_QUOTAS,
                "{validateOnly:true,entries:[{entity:[{entityType:'user',entityName:'a'}],ops:[{key:'producer_byte_rate',value:1000.0}]}]}");
        add("a user", DESCRIBE_USER_SCRAM_CREDENTIALS, "{users:[{name:'missing'}]}");
        add("a user", ALTER_USER_SCRAM_CREDENTIALS, "{deletions:[{name:'missing',mechanism:1}]}");
        add(
                "an own token",
                CREATE_DELEGATION_TOKEN,
                "{ownerPrincipalType:null,ownerPrincipalName:null,maxLifetimeMs:-1}");
        add(
                "another user's token",
                CREATE_DELEGATION_TOKEN,
                3,
                ScriptClient.LATEST,
                "{ownerPrincipalType:'User',ownerPrincipalName:'other',maxLifetimeMs:-1}");
        add("a token", RENEW_DELEGATION_TOKEN, "{hmac:'AAAA',renewPeriodMs:1000}");
        add("a token", EXPIRE_DELEGATION_TOKEN, "{hmac:'AAAA',expiryTimePeriodMs:-1}");
        add("all tokens", DESCRIBE_DELEGATION_TOKEN, "{owners:null}");
        add("a new client", GET_TELEMETRY_SUBSCRIPTIONS, "{}", answer -> ((ObjectNode) answer).retain("errorCode"));
        add("no client", PUSH_TELEMETRY, "{}");
    }

    /** Returns a JSON list with the template for each topic. */
    private String each(String template) {
        return each(template, topics.keySet().toArray(String[]::new));
    }

    private String each(String template, String... names) {
        return Stream.of(names)
                .map(name ->
                        template.replace("'ID'", "'" + topics.get(name) + "'").replace("'NAME'", "'" + name + "'"))
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** Replaces long lists, which other scripts compare, by their lengths. */
    private static UnaryOperator<JsonNode> counting(String field) {
        return answer -> {
            answer.findParents(field)
                    .forEach(parent ->
                            ((ObjectNode) parent).put(field, parent.get(field).size()));
            return answer;
        };
    }

    private void add(String title, ApiKeys key, String json) {
        add(title, key, json, UnaryOperator.identity());
    }

    private void add(String title, ApiKeys key, String json, UnaryOperator<JsonNode> view) {
        add(title, key, key.oldestVersion(), ScriptClient.LATEST, json, view);
    }

    private void add(String title, ApiKeys key, int from, int to, String json) {
        add(title, key, from, to, json, UnaryOperator.identity());
    }

    private void add(String title, ApiKeys key, int from, int to, String json, UnaryOperator<JsonNode> view) {
        steps.add(new Step(title, key, from, to == ScriptClient.LATEST ? key.latestVersion(false) : to, json, view));
    }
}
