package dev.millrace.broker.reference;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_CONFIG_RESOURCES;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Logs in each {@link User}, and sends every request with that user's rights. The super user prepares the broker. */
final class AuthorizationScript {

    static final Script SCRIPT = new Script("authorization", client -> new AuthorizationScript(client).play());

    /** The client id of {@link ScriptClient}'s own requests. */
    private static final String PREPARING = "script";

    private final ScriptClient client;
    private final Map<String, Uuid> topics = new LinkedHashMap<>();

    private AuthorizationScript(ScriptClient client) {
        this.client = client;
    }

    private void play() throws IOException {
        logIn(User.SUPER_USER, PREPARING);
        createAcls();
        createTopics();
        createGroups();
        beginTransactions();
        List<AuthorizationRequests.Step> steps = AuthorizationRequests.of(topics);
        for (User user : User.ALL) {
            logIn(user.name(), user.name());
            for (AuthorizationRequests.Step step : steps) {
                int from = user.allVersions() ? step.from() : step.to();
                client.sendAllVersions(
                        title(user, step.title()),
                        step.key(),
                        from,
                        step.to(),
                        step.json(),
                        as(user).recordedAs(step.view()));
            }
        }
        client.send(
                "the records that were written",
                LIST_OFFSETS,
                "{replicaId:-1,topics:[{name:'open',partitions:[{timestamp:-1}]},{name:'closed',partitions:[{timestamp:-1}]},{name:'open-denied',partitions:[{timestamp:-1}]}]}");
        subscribeByRegex();
        fetchInSession();
        deleteTopics();
        createAutomatically();
        produceWithoutAcknowledgement();
        forgetRepetitions();
    }

    static String title(User user, String step) {
        return "as " + user.name() + ": " + step;
    }

    private static ScriptClient.RequestOptions as(User user) {
        return ScriptClient.options().clientId(user.name());
    }

    /** Each client id has its own connection. */
    private void logIn(String user, String clientId) throws IOException {
        String token = Base64.getEncoder()
                .encodeToString(("\0" + user + "\0" + User.passwordOf(user)).getBytes(StandardCharsets.UTF_8));
        ScriptClient.RequestOptions connection = ScriptClient.options().clientId(clientId);
        client.send("as " + user + ": the login", SASL_HANDSHAKE, 1, "{mechanism:'PLAIN'}", connection);
        client.send("as " + user + ": the login", SASL_AUTHENTICATE, 2, "{authBytes:'" + token + "'}", connection);
    }

    private void createAcls() throws IOException {
        List<String> creations = User.ALL.stream()
                .flatMap(user -> user.acls().stream().map(acl -> acl.creation(user.name())))
                .toList();
        client.sendUnrecorded(CREATE_ACLS, "{creations:" + creations + "}");
        client.await(
                "the ACLs",
                () -> client
                                .<DescribeAclsResponseData>sendUnrecorded(
                                        DESCRIBE_ACLS,
                                        "{resourceTypeFilter:1,resourceNameFilter:null,patternTypeFilter:1,principalFilter:null,hostFilter:null,operation:1,permissionType:1}")
                                .resources()
                                .stream()
                                .mapToInt(resource -> resource.acls().size())
                                .sum()
                        == creations.size());
    }

    private void createTopics() throws IOException {
        for (String name : List.of("open", "closed", "open-denied")) {
            Uuid id = client.topic(name, 2, "retention.ms", "-1");
            client.sendUnrecorded(PRODUCE, RecordScripts.produceTo(name, id, 1, -1, RecordScripts.batch("a")));
            topics.put(name, id);
        }
        topics.put("open-missing", new Uuid(1, 1));
        topics.put("closed-missing", new Uuid(2, 2));
        // One by one, so that the ids get the same placeholders on every broker.
        for (Map.Entry<String, Uuid> topic : topics.entrySet()) {
            client.send(
                    "the id of " + topic.getKey(),
                    METADATA,
                    "{topics:[{name:null,topicId:'" + topic.getValue() + "'}]}");
        }
    }

    private void createGroups() throws IOException {
        for (String group : List.of("open", "closed")) {
            GroupScripts.awaitCoordinator(client, group);
            for (String topic : List.of("open", "closed")) {
                client.sendUnrecorded(
                        OFFSET_COMMIT,
                        "{groupId:'%s',topics:[{topicId:'%s',partitions:[{committedOffset:1}]}]}"
                                .formatted(group, topics.get(topic)));
            }
        }
        for (String group : List.of("open-reads-open", "open-reads-closed", "closed-reads-open")) {
            String topic = group.substring(group.lastIndexOf('-') + 1);
            join("a member of " + group, group, "subscribedTopicNames:['" + topic + "']", ScriptClient.options());
        }
    }

    private void join(String step, String group, String subscription, ScriptClient.RequestOptions sender)
            throws IOException {
        client.send(
                step,
                CONSUMER_GROUP_HEARTBEAT,
                1,
                "{groupId:'%s',memberId:'member',rebalanceTimeoutMs:30000,topicPartitions:[],%s}"
                        .formatted(group, subscription),
                sender.recordedAs(answer -> ((ObjectNode) answer).retain("errorCode", "assignment"))
                        .until(answer -> {
                            var assignment = ((ConsumerGroupHeartbeatResponseData) answer).assignment();
                            return assignment != null
                                    && !assignment.topicPartitions().isEmpty();
                        }));
    }

    private void beginTransactions() throws IOException {
        for (String id : List.of("open", "closed")) {
            TransactionScripts.awaitCoordinator(client, id);
            InitProducerIdResponseData producer = client.send(
                    "the producer " + id,
                    INIT_PRODUCER_ID,
                    "{transactionalId:'" + id + "',transactionTimeoutMs:900000}");
            client.send(
                    "the transaction " + id,
                    ADD_PARTITIONS_TO_TXN,
                    3,
                    "{v3AndBelowTransactionalId:'%s',v3AndBelowProducerId:%d,v3AndBelowProducerEpoch:%d,v3AndBelowTopics:[{name:'open',partitions:[0]},{name:'closed',partitions:[0]}]}"
                            .formatted(id, producer.producerId(), producer.producerEpoch()));
        }
    }

    private void subscribeByRegex() throws IOException {
        join(title(User.PARTIAL, "a regular expression"), "open-regex", "subscribedTopicRegex:'.*'", as(User.PARTIAL));
    }

    /** A session's later requests name no topics, and still need the right to read them. */
    private void fetchInSession() throws IOException {
        User user = User.PARTIAL;
        String partition = "partitions:[{partition:1,fetchOffset:0,partitionMaxBytes:1000}]";
        FetchResponseData first = client.send(
                title(user, "a session"),
                FETCH,
                12,
                "{maxBytes:100000,sessionEpoch:0,topics:[{topic:'open',%s},{topic:'closed',%s}]}"
                        .formatted(partition, partition),
                as(user));
        String next = "{maxBytes:100000,sessionId:" + first.sessionId() + ",sessionEpoch:%d}";
        client.send(title(user, "in the session"), FETCH, 12, next.formatted(1), as(user));
        User.Acl denial = new User.Acl(
                ResourceType.TOPIC, "open", PatternType.LITERAL, AclOperation.READ, AclPermissionType.DENY);
        client.sendUnrecorded(CREATE_ACLS, "{creations:[" + denial.creation(user.name()) + "]}");
        client.send(
                title(user, "after a denial"),
                DESCRIBE_PRODUCERS,
                0,
                "{topics:[{name:'open',partitionIndexes:[1]}]}",
                as(user).until(answer -> ((DescribeProducersResponseData) answer)
                                .topics()
                                .get(0)
                                .partitions()
                                .get(0)
                                .errorCode()
                        != 0));
        client.send(title(user, "in the session after a denial"), FETCH, 12, next.formatted(2), as(user));
        client.send("in the session of another user", FETCH, 12, next.formatted(3), as(User.NOBODY));
    }

    private void deleteTopics() throws IOException {
        for (String name : List.of("open-doomed", "closed-doomed")) {
            Uuid id = client.topic(name, 1);
            for (User user : User.ALL) {
                for (String reference : List.of("name", "id")) {
                    String topic =
                            reference.equals("name") ? "{name:'" + name + "'}" : "{name:null,topicId:'" + id + "'}";
                    DeleteTopicsResponseData answer = client.send(
                            title(user, name + " by " + reference),
                            DELETE_TOPICS,
                            6,
                            "{timeoutMs:30000,topics:[" + topic + "]}",
                            as(user));
                    if (answer.responses().iterator().next().errorCode() == 0) {
                        client.await(
                                "the end of " + name, () -> client.topicId(name).equals(Uuid.ZERO_UUID));
                        id = client.topic(name, 1);
                    }
                }
            }
            client.dropTopic(name);
        }
    }

    private void createAutomatically() throws IOException {
        List<String> accepted = new ArrayList<>();
        for (User user : User.ALL) {
            MetadataResponseData answer = client.send(
                    title(user, "automatic creation"),
                    METADATA,
                    12,
                    "{allowAutoTopicCreation:true,topics:[{name:'open-by-%s'},{name:'closed-by-%s'}]}"
                            .formatted(user.name(), user.name()),
                    as(user).recordedAs(whole -> ((ObjectNode) whole).retain("topics")));
            answer.topics().stream()
                    .filter(topic -> topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .forEach(topic -> accepted.add(topic.name()));
        }
        for (String name : accepted) {
            client.await("the topic " + name, () -> !client.topicId(name).equals(Uuid.ZERO_UUID));
        }
        client.send("the topics that were created", LIST_CONFIG_RESOURCES, "{resourceTypes:[2]}");
    }

    /** A producer that expects no response learns of a refusal by a closed connection. */
    private void produceWithoutAcknowledgement() throws IOException {
        Uuid id = topics.get("closed");
        client.send(
                title(User.NOBODY, "acks=0"),
                PRODUCE,
                13,
                RecordScripts.produceTo("closed", id, 0, 0, RecordScripts.batch("a")),
                as(User.NOBODY));
        client.send(
                title(User.PARTIAL, "acks=0 in a transaction"),
                PRODUCE,
                13,
                RecordScripts.produceTo("closed", id, 0, 0, RecordScripts.batch(1, (short) 0, 0, true, "a")),
                as(User.PARTIAL));
    }

    /**
     * Keeps the recording short: drops each response that equals the one of the user's baseline. A response that is
     * kept for one broker and dropped for the other is a difference.
     */
    private void forgetRepetitions() {
        Map<String, JsonNode> answers = new HashMap<>();
        client.exchanges().forEach(exchange -> answers.put(exchange.name(), exchange.answer()));
        for (User user : User.ALL) {
            User baseline = user.baseline();
            if (baseline != null) {
                String prefix = title(user, "");
                client.exchanges()
                        .removeIf(exchange -> exchange.step().startsWith(prefix)
                                && exchange.answer()
                                        .equals(answers.get(exchange.name().replace(prefix, title(baseline, "")))));
            }
        }
    }
}
