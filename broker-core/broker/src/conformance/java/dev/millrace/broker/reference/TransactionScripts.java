package dev.millrace.broker.reference;

import static dev.millrace.broker.reference.ScriptClient.LATEST;
import static dev.millrace.broker.reference.ScriptClient.options;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_TXN_MARKERS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;

/**
 * Scripts for transactions of version 1, whose producers add each partition explicitly, and of version 2 (KIP-890),
 * where a write adds its partition and every transaction gets a new epoch.
 */
final class TransactionScripts {

    static final List<Script> ALL = List.of(
            new Script("producer ids", TransactionScripts::producerIds),
            new Script("transactions", TransactionScripts::transactions),
            new Script("transactions of the newer protocol", TransactionScripts::newerTransactions),
            new Script("transactions refused", TransactionScripts::refused));

    private TransactionScripts() {}

    static void awaitCoordinator(ScriptClient client, String transactionalId) throws IOException {
        // Another producer gets id 0, which stands for none in some responses.
        client.await(
                "an id above 0",
                () -> client.<InitProducerIdResponseData>sendUnrecorded(
                                        INIT_PRODUCER_ID, "{transactionalId:null,transactionTimeoutMs:60000}")
                                .producerId()
                        > 0);
        client.await("a coordinator of " + transactionalId, () -> {
            client.sendUnrecorded(FIND_COORDINATOR, "{keyType:1,coordinatorKeys:['" + transactionalId + "']}");
            InitProducerIdResponseData begun = client.sendUnrecorded(
                    INIT_PRODUCER_ID, "{transactionalId:'" + transactionalId + "',transactionTimeoutMs:60000}");
            return begun.errorCode() == 0;
        });
    }

    private static void producerIds(ScriptClient client) throws IOException {
        awaitCoordinator(client, "ids-a");
        client.sendAllVersions(
                "without a transactional id", INIT_PRODUCER_ID, "{transactionalId:null,transactionTimeoutMs:60000}");
        client.sendAllVersions(
                "with one", INIT_PRODUCER_ID, 0, 2, "{transactionalId:'ids-a',transactionTimeoutMs:60000}");
        client.sendAllVersions("of no name", INIT_PRODUCER_ID, "{transactionalId:'',transactionTimeoutMs:60000}");
        client.sendAllVersions(
                "with a timeout of nothing", INIT_PRODUCER_ID, "{transactionalId:'ids-a',transactionTimeoutMs:0}");
        client.sendAllVersions(
                "with too long a timeout", INIT_PRODUCER_ID, "{transactionalId:'ids-a',transactionTimeoutMs:99999999}");
        client.sendAllVersions(
                "an epoch without an id",
                INIT_PRODUCER_ID,
                3,
                LATEST,
                "{transactionalId:'ids-a',transactionTimeoutMs:60000,producerEpoch:3}");
        client.sendAllVersions(
                "an id without an epoch",
                INIT_PRODUCER_ID,
                3,
                LATEST,
                "{transactionalId:'ids-a',transactionTimeoutMs:60000,producerId:3}");
        client.sendAllVersions(
                "another's id",
                INIT_PRODUCER_ID,
                3,
                LATEST,
                "{transactionalId:'ids-a',transactionTimeoutMs:60000,producerId:99999,producerEpoch:0}");
    }

    private static void transactions(ScriptClient client) throws IOException {
        Uuid id = client.topic("transacted-a", 2, "retention.ms", "-1");
        for (int version = 0; version <= 3; version++) {
            String name = "transacted-" + version;
            awaitCoordinator(client, name);
            InitProducerIdResponseData producer = client.send(
                    "begun " + version,
                    INIT_PRODUCER_ID,
                    4,
                    "{transactionalId:'" + name + "',transactionTimeoutMs:60000}");
            String who = "transactionalId:'%s',producerId:%d,producerEpoch:%d"
                    .formatted(name, producer.producerId(), producer.producerEpoch());
            client.send(
                    "a partition joins",
                    ADD_PARTITIONS_TO_TXN,
                    version,
                    "{v3AndBelowTransactionalId:'%s',v3AndBelowProducerId:%d,v3AndBelowProducerEpoch:%d,v3AndBelowTopics:[{name:'transacted-a',partitions:[0]}]}"
                            .formatted(name, producer.producerId(), producer.producerEpoch()));
            client.send(
                    "with one that is not there",
                    ADD_PARTITIONS_TO_TXN,
                    version,
                    "{v3AndBelowTransactionalId:'%s',v3AndBelowProducerId:%d,v3AndBelowProducerEpoch:%d,v3AndBelowTopics:[{name:'transacted-a',partitions:[1,9]}]}"
                            .formatted(name, producer.producerId(), producer.producerEpoch()));
            client.send(
                    "records " + version,
                    PRODUCE,
                    11,
                    RecordScripts.produceTo(
                                    "transacted-a",
                                    id,
                                    0,
                                    -1,
                                    RecordScripts.batch(
                                            producer.producerId(), producer.producerEpoch(), 0, true, "a", "b"))
                            .replace("{acks", "{transactionalId:'" + name + "',acks"));
            client.send(
                    "described " + version,
                    DESCRIBE_TRANSACTIONS,
                    "{transactionalIds:['" + name + "','transacted-none']}");
            client.send(
                    "its producers " + version,
                    DESCRIBE_PRODUCERS,
                    0,
                    "{topics:[{name:'transacted-a',partitionIndexes:[0,1]}]}",
                    options().recordedAs(TransactionScripts::ofTheOpenTransaction));
            client.send(
                    "the stable end while it is open " + version,
                    LIST_OFFSETS,
                    9,
                    "{replicaId:-1,isolationLevel:1,topics:[{name:'transacted-a',partitions:[{partitionIndex:0,timestamp:-1}]}]}");
            GroupScripts.awaitCoordinator(client, "transacted-group");
            client.send("offsets join", ADD_OFFSETS_TO_TXN, version, "{" + who + ",groupId:'transacted-group'}");
            client.send(
                    "offsets committed",
                    TXN_OFFSET_COMMIT,
                    version,
                    offsets(who, "transacted-group", "transacted-a", 5));
            client.send("offsets while it is open " + version, OFFSET_FETCH, 9, """
                    {requireStable:true,groups:[{groupId:'transacted-group',
                      topics:[{name:'transacted-a',partitionIndexes:[0,1]}]}]}""");
            client.send("ended " + version, END_TXN, version, "{" + who + ",committed:" + (version % 2 == 0) + "}");
            client.send(
                    "ended again " + version,
                    END_TXN,
                    version,
                    "{" + who + ",committed:" + (version % 2 == 0) + "}",
                    options()
                            .until(answer ->
                                    ((org.apache.kafka.common.message.EndTxnResponseData) answer).errorCode() != 51));
            client.send(
                    "ended otherwise " + version,
                    END_TXN,
                    version,
                    "{" + who + ",committed:" + (version % 2 == 1) + "}",
                    options()
                            .until(answer ->
                                    ((org.apache.kafka.common.message.EndTxnResponseData) answer).errorCode() != 51));
            client.send(
                    "described when it has ended " + version,
                    DESCRIBE_TRANSACTIONS,
                    0,
                    "{transactionalIds:['" + name + "']}",
                    options()
                            .until(answer -> ((DescribeTransactionsResponseData) answer)
                                    .transactionStates()
                                    .get(0)
                                    .transactionState()
                                    .startsWith("Complete")));
        }
        String fetch =
                "{maxWaitMs:0,minBytes:0,maxBytes:10000000,isolationLevel:%d,topics:[{topic:'transacted-a',topicId:'"
                        + id + "',partitions:[{partition:0,fetchOffset:0,partitionMaxBytes:1000000}]}]}";
        client.sendAllVersions("all records", FETCH, 4, LATEST, fetch.formatted(0));
        client.sendAllVersions("what is committed", FETCH, 4, LATEST, fetch.formatted(1));
        client.sendAllVersions(
                "transactions there are",
                LIST_TRANSACTIONS,
                0,
                LATEST,
                "{}",
                options().recordedAs(TransactionScripts::ofThisScript));
        client.sendAllVersions(
                "that are committed",
                LIST_TRANSACTIONS,
                0,
                LATEST,
                "{stateFilters:['CompleteCommit']}",
                options().recordedAs(TransactionScripts::ofThisScript));
        client.sendAllVersions(
                "in a state nobody knows",
                LIST_TRANSACTIONS,
                0,
                LATEST,
                "{stateFilters:['Nope']}",
                options().recordedAs(TransactionScripts::ofThisScript));
        client.sendAllVersions(
                "of a producer that is none", LIST_TRANSACTIONS, 0, LATEST, "{producerIdFilters:[987654]}");
        client.sendAllVersions(
                "that last",
                LIST_TRANSACTIONS,
                1,
                LATEST,
                "{durationFilter:99999999}",
                options().recordedAs(TransactionScripts::ofThisScript));
        client.sendAllVersions(
                "of names alike",
                LIST_TRANSACTIONS,
                2,
                LATEST,
                "{transactionalIdPattern:'transacted-[01]'}",
                options().recordedAs(TransactionScripts::ofThisScript));
        client.sendAllVersions(
                "of a pattern that is none", LIST_TRANSACTIONS, 2, LATEST, "{transactionalIdPattern:'transacted-['}");
        client.sendAllVersions(
                "of all names",
                LIST_TRANSACTIONS,
                2,
                LATEST,
                "{transactionalIdPattern:''}",
                options().recordedAs(TransactionScripts::ofThisScript));
    }

    private static String offsets(String who, String group, String topic, long offset) {
        return "{%s,groupId:'%s',topics:[{name:'%s',partitions:[{partitionIndex:0,committedOffset:%d},{partitionIndex:9,committedOffset:1}]}]}"
                .formatted(who, group, topic, offset);
    }

    private static void newerTransactions(ScriptClient client) throws IOException {
        Uuid id = client.topic("enrolled-a", 2, "retention.ms", "-1");
        awaitCoordinator(client, "enrolled");
        GroupScripts.awaitCoordinator(client, "enrolled-group");
        InitProducerIdResponseData begun =
                client.send("begun", INIT_PRODUCER_ID, 5, "{transactionalId:'enrolled',transactionTimeoutMs:60000}");
        short epoch = begun.producerEpoch();
        String name = "transactionalId:'enrolled',producerId:" + begun.producerId() + ",producerEpoch:";
        client.send("the end of nothing", END_TXN, 5, "{" + name + epoch + ",committed:true}");
        for (String end : new String[] {"commit", "abort"}) {
            InitProducerIdResponseData next = client.send(
                    "before the " + end,
                    INIT_PRODUCER_ID,
                    5,
                    "{transactionalId:'enrolled',transactionTimeoutMs:60000}");
            epoch = next.producerEpoch();
            String who = name + epoch;
            client.send(
                    "records before the " + end,
                    PRODUCE,
                    12,
                    RecordScripts.produceTo(
                                    "enrolled-a",
                                    id,
                                    0,
                                    -1,
                                    RecordScripts.batch(begun.producerId(), epoch, 0, true, "a", "b"))
                            .replace("{acks", "{transactionalId:'enrolled',acks"));
            client.send(
                    "offsets before the " + end,
                    TXN_OFFSET_COMMIT,
                    5,
                    offsets(who, "enrolled-group", "enrolled-a", epoch));
            client.send(
                    "what has joined before the " + end,
                    ADD_PARTITIONS_TO_TXN,
                    5,
                    "{transactions:[{%s,verifyOnly:true,topics:[{name:'enrolled-a',partitions:[0,1]}]}]}"
                            .formatted(who));
            client.send("described before the " + end, DESCRIBE_TRANSACTIONS, "{transactionalIds:['enrolled']}");
            String ending = "{" + who + ",committed:" + end.equals("commit") + "}";
            client.send("the " + end, END_TXN, 5, ending);
            client.send(
                    "the " + end + " again",
                    END_TXN,
                    5,
                    ending,
                    options()
                            .until(answer ->
                                    ((org.apache.kafka.common.message.EndTxnResponseData) answer).errorCode() != 51));
            client.send(
                    "records after the " + end,
                    PRODUCE,
                    12,
                    RecordScripts.produceTo(
                                    "enrolled-a",
                                    id,
                                    1,
                                    -1,
                                    RecordScripts.batch(begun.producerId(), epoch, 0, true, "late"))
                            .replace("{acks", "{transactionalId:'enrolled',acks"));
        }
        client.send(
                "what is committed",
                FETCH,
                17,
                "{maxWaitMs:0,minBytes:0,maxBytes:10000000,isolationLevel:1,topics:[{topicId:'" + id
                        + "',partitions:[{partition:0,fetchOffset:0,partitionMaxBytes:1000000}]}]}");
        client.send("offsets that are committed", OFFSET_FETCH, 9, """
                {requireStable:true,groups:[{groupId:'enrolled-group',topics:[{name:'enrolled-a',partitionIndexes:[0]}]}]}""");
    }

    private static JsonNode ofTheOpenTransaction(JsonNode answer) {
        answer.get("topics")
                .forEach(topic -> topic.get("partitions").forEach(partition -> {
                    for (Iterator<JsonNode> producers = ((ArrayNode) partition.get("activeProducers")).elements();
                            producers.hasNext(); ) {
                        if (producers.next().get("currentTxnStartOffset").asLong() < 0) {
                            producers.remove();
                        }
                    }
                }));
        return answer;
    }

    private static JsonNode ofThisScript(JsonNode answer) {
        for (Iterator<JsonNode> all = ((ArrayNode) answer.get("transactionStates")).elements(); all.hasNext(); ) {
            if (!all.next().get("transactionalId").asText().startsWith("transacted-")) {
                all.remove();
            }
        }
        return answer;
    }

    private static void refused(ScriptClient client) throws IOException {
        Uuid id = client.topic("untransacted-a", 1, "retention.ms", "-1");
        awaitCoordinator(client, "untransacted");
        awaitCoordinator(client, "untransacted-none");
        String nobody = "transactionalId:'untransacted-nobody',producerId:99999,producerEpoch:0";
        String stranger = "transactionalId:'untransacted',producerId:99999,producerEpoch:0";
        client.sendAllVersions(
                "a partition of nobody",
                ADD_PARTITIONS_TO_TXN,
                0,
                3,
                "{v3AndBelowTransactionalId:'untransacted-nobody',v3AndBelowProducerId:99999,v3AndBelowTopics:[{name:'untransacted-a',partitions:[0]}]}");
        client.sendAllVersions(
                "a partition of a stranger",
                ADD_PARTITIONS_TO_TXN,
                0,
                3,
                "{v3AndBelowTransactionalId:'untransacted',v3AndBelowProducerId:99999,v3AndBelowTopics:[{name:'untransacted-a',partitions:[0]}]}");
        client.sendAllVersions(
                "partitions verified for nobody",
                ADD_PARTITIONS_TO_TXN,
                4,
                LATEST,
                "{transactions:[{" + nobody + ",verifyOnly:true,topics:[{name:'untransacted-a',partitions:[0]}]}]}");
        client.sendAllVersions("offsets of nobody", ADD_OFFSETS_TO_TXN, "{" + nobody + ",groupId:'g'}");
        client.sendAllVersions("offsets of a stranger", ADD_OFFSETS_TO_TXN, "{" + stranger + ",groupId:'g'}");
        client.sendAllVersions("the end of nobody's", END_TXN, "{" + nobody + ",committed:true}");
        client.sendAllVersions("the end of a stranger's", END_TXN, "{" + stranger + ",committed:true}");
        client.sendAllVersions("no transactional id", END_TXN, "{transactionalId:'',producerId:1,committed:true}");
        client.sendAllVersions(
                "records of nobody",
                PRODUCE,
                RecordScripts.produceTo(
                                "untransacted-a", id, 0, -1, RecordScripts.batch(99999, (short) 0, 0, true, "a"))
                        .replace("{acks", "{transactionalId:'untransacted-nobody',acks"));
        client.sendAllVersions(
                "transactional records of no transactional id",
                PRODUCE,
                RecordScripts.produceTo(
                        "untransacted-a", id, 0, -1, RecordScripts.batch(99999, (short) 0, 0, true, "a")));
        client.sendAllVersions(
                "markers of nobody",
                WRITE_TXN_MARKERS,
                "{markers:[{producerId:99999,producerEpoch:0,transactionResult:false,topics:[{name:'untransacted-none',partitionIndexes:[0]}]}]}");
        client.sendAllVersions("no markers", WRITE_TXN_MARKERS, "{markers:[]}");
        client.sendAllVersions(
                "transactions of nobody", DESCRIBE_TRANSACTIONS, "{transactionalIds:['untransacted-nobody']}");
        client.sendAllVersions("transactions of no name", DESCRIBE_TRANSACTIONS, "{transactionalIds:['']}");
        client.sendAllVersions(
                "committed offsets of nobody",
                TXN_OFFSET_COMMIT,
                "{" + nobody
                        + ",groupId:'untransacted-group',topics:[{name:'untransacted-none',partitions:[{partitionIndex:0,committedOffset:1}]}]}");
    }
}
