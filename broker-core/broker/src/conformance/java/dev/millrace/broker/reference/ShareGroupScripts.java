package dev.millrace.broker.reference;

import static dev.millrace.broker.reference.ScriptClient.options;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_ACKNOWLEDGE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_HEARTBEAT;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Scripts for share groups (KIP-932): their members, sessions and offsets, and the share coordinator. */
final class ShareGroupScripts {
    static final List<Script> ALL = List.of(
            new Script("share groups", ShareGroupScripts::members),
            new Script("share sessions", ShareGroupScripts::sessions),
            new Script("share states", ShareGroupScripts::states));

    private ShareGroupScripts() {}

    /** Creates the group with a state for partition 0, so that its epochs don't depend on timing. */
    private static void startAtZero(ScriptClient client, String group, String topic) throws IOException {
        GroupScripts.awaitCoordinator(client, group);
        client.send("the start of " + group, ALTER_SHARE_GROUP_OFFSETS, alter(group, topic, 0, 0));
        client.send(
                "the first offsets of " + group,
                DESCRIBE_SHARE_GROUP_OFFSETS,
                1,
                allOffsets(group),
                options()
                        .until(answer -> !((DescribeShareGroupOffsetsResponseData) answer)
                                .groups()
                                .get(0)
                                .topics()
                                .isEmpty()));
    }

    private static String alter(String group, String topic, int partition, long offset) {
        return "{groupId:'%s',topics:[{topicName:'%s',partitions:[{partitionIndex:%d,startOffset:%d}]}]}"
                .formatted(group, topic, partition, offset);
    }

    private static String allOffsets(String group) {
        return "{groups:[{groupId:'" + group + "',topics:null}]}";
    }

    private static String heartbeat(String group, String member, int epoch, String more) {
        return "{groupId:'%s',memberId:'%s',memberEpoch:%d%s}".formatted(group, member, epoch, more);
    }

    private static void members(ScriptClient client) throws IOException {
        Uuid id = client.topic("shared-a", 1, "retention.ms", "-1");
        client.topic("shared-b", 1);
        RecordScripts.fill(client, "shared-a", "a", "b", "c");
        GroupScripts.awaitCoordinator(client, "sharing");
        GroupScripts.awaitCoordinator(client, "sharing-none");
        String topics = ",subscribedTopicNames:['shared-a']";
        client.send("a member joins", SHARE_GROUP_HEARTBEAT, heartbeat("sharing", "m", 0, topics + ",rackId:'r'"));
        ShareGroupHeartbeatResponseData assigned = client.send(
                "it gets its partition",
                SHARE_GROUP_HEARTBEAT,
                1,
                heartbeat("sharing", "m", 2, ""),
                options().until(answer -> ((ShareGroupHeartbeatResponseData) answer).assignment() != null));
        int epoch = assigned.memberEpoch();
        String[][] heartbeats = {
            {"it stays", heartbeat("sharing", "m", epoch, "")},
            {"it repeats its subscription", heartbeat("sharing", "m", epoch, topics)},
            {"in its previous epoch", heartbeat("sharing", "m", epoch - 1, "")},
            {"in an older epoch", heartbeat("sharing", "m", epoch - 2, "")},
            {"in a later epoch", heartbeat("sharing", "m", epoch + 1, "")},
            {"in an invalid epoch", heartbeat("sharing", "m", -2, "")},
            {"an unknown member", heartbeat("sharing", "other", epoch, "")},
            {"an unknown member leaves", heartbeat("sharing", "other", -1, "")},
            {"an unknown group", heartbeat("sharing-none", "m", epoch, "")},
            {"no group id", heartbeat("", "m", 0, topics)},
            {"no member id", heartbeat("sharing", "", 0, topics)},
            {"a long member id", heartbeat("sharing", "m".repeat(37), 0, topics)},
            {"no subscription", heartbeat("sharing", "other", 0, "")},
            {"an empty rack", heartbeat("sharing", "other", 0, topics + ",rackId:''")},
        };
        for (String[] step : heartbeats) {
            client.sendAllVersions(step[0], SHARE_GROUP_HEARTBEAT, step[1]);
        }
        client.sendAllVersions(
                "described",
                SHARE_GROUP_DESCRIBE,
                "{groupIds:['sharing','sharing-none',''],includeAuthorizedOperations:true}");
        otherProtocols(client, id);
        client.send("altered with a member", ALTER_SHARE_GROUP_OFFSETS, alter("sharing", "shared-a", 0, 1));
        client.send(
                "offsets deleted with a member",
                DELETE_SHARE_GROUP_OFFSETS,
                "{groupId:'sharing',topics:[{topicName:'shared-a'}]}");
        client.sendAllVersions("deleted with a member", DELETE_GROUPS, "{groupsNames:['sharing']}");
        client.send("it leaves", SHARE_GROUP_HEARTBEAT, heartbeat("sharing", "m", -1, ""));
        client.send("described when it is empty", SHARE_GROUP_DESCRIBE, "{groupIds:['sharing']}");
        offsets(client);
    }

    private static void otherProtocols(ScriptClient client, Uuid id) throws IOException {
        String step = "for a share group";
        client.send(
                step,
                CONSUMER_GROUP_HEARTBEAT,
                heartbeat(
                        "sharing",
                        "c",
                        0,
                        ",rebalanceTimeoutMs:30000,topicPartitions:[],subscribedTopicNames:['shared-a']"));
        client.send(
                step,
                ApiKeys.JOIN_GROUP,
                "{groupId:'sharing',sessionTimeoutMs:30000,protocolType:'consumer',protocols:[{name:'range'}]}");
        client.send(step, ApiKeys.HEARTBEAT, "{groupId:'sharing',memberId:'m'}");
        client.send(step, ApiKeys.DESCRIBE_GROUPS, "{groups:['sharing']}");
        client.send(step, ApiKeys.CONSUMER_GROUP_DESCRIBE, "{groupIds:['sharing']}");
        client.send(step, ApiKeys.LIST_GROUPS, "{typesFilter:['share'],statesFilter:['Stable']}");
        client.send(step, ApiKeys.OFFSET_FETCH, "{groups:[{groupId:'sharing',topics:null}]}");
        client.send(step, ApiKeys.OFFSET_DELETE, "{groupId:'sharing',topics:[{name:'shared-a',partitions:[{}]}]}");
        String commit = "{groupId:'%s',topics:[{topicId:'" + id + "',partitions:[{committedOffset:1}]}]}";
        client.send(step, ApiKeys.OFFSET_COMMIT, commit.formatted("sharing"));

        GroupScripts.awaitCoordinator(client, "sharing-not");
        client.sendUnrecorded(ApiKeys.OFFSET_COMMIT, commit.formatted("sharing-not"));
        client.send(
                "for a classic group",
                SHARE_GROUP_HEARTBEAT,
                heartbeat("sharing-not", "m", 0, ",subscribedTopicNames:['shared-a']"));
        client.send("for a classic group", SHARE_GROUP_DESCRIBE, "{groupIds:['sharing-not']}");
        client.send("for a classic group", ALTER_SHARE_GROUP_OFFSETS, alter("sharing-not", "shared-a", 0, 1));
    }

    private static void offsets(ScriptClient client) throws IOException {
        client.sendAllVersions("before the first fetch", DESCRIBE_SHARE_GROUP_OFFSETS, allOffsets("sharing"));
        client.sendAllVersions("an unknown group", DESCRIBE_SHARE_GROUP_OFFSETS, allOffsets("sharing-none"));
        client.send("altered", ALTER_SHARE_GROUP_OFFSETS, alter("sharing", "shared-a", 0, 1));
        client.send("an unknown partition", ALTER_SHARE_GROUP_OFFSETS, alter("sharing", "shared-a", 9, 1));
        client.send("an unknown topic", ALTER_SHARE_GROUP_OFFSETS, alter("sharing", "shared-none", 0, 1));
        client.send("no group id", ALTER_SHARE_GROUP_OFFSETS, alter("", "shared-a", 0, 1));
        String named =
                "{groups:[{groupId:'sharing',topics:[{topicName:'shared-a',partitions:[0,9]},{topicName:'shared-b',partitions:[0]},{topicName:'shared-none',partitions:[0]}]}]}";
        client.sendAllVersions("by name", DESCRIBE_SHARE_GROUP_OFFSETS, named);
        for (String group : List.of("sharing", "sharing-none", "")) {
            client.send(
                    "of '" + group + "'",
                    DELETE_SHARE_GROUP_OFFSETS,
                    "{groupId:'" + group
                            + "',topics:[{topicName:'shared-a'},{topicName:'shared-b'},{topicName:'shared-none'}]}");
        }
        client.send("after their deletion", DESCRIBE_SHARE_GROUP_OFFSETS, named);
        startAtZero(client, "sharing", "shared-a");
        client.send("deleted", DELETE_GROUPS, "{groupsNames:['sharing']}");
        client.send("after the group's deletion", DESCRIBE_SHARE_GROUP_OFFSETS, named);
        client.send("after the group's deletion", SHARE_GROUP_DESCRIBE, "{groupIds:['sharing']}");
    }

    /** Sends the requests of one member in one version, and counts its session's epochs. */
    private static final class Session {
        private static final String WAITING = ",maxWaitMs:30000,minBytes:1,maxRecords:%d,batchSize:100";

        private final ScriptClient client;
        private final int version;
        private final Uuid topicId;
        private final String member;
        private int epoch;

        Session(ScriptClient client, int version, Uuid topicId, String member) {
            this.client = client;
            this.version = version;
            this.topicId = topicId;
            this.member = member;
        }

        void fetch(String step, int records) throws IOException {
            send(step, SHARE_FETCH, epoch++, "", WAITING.formatted(records));
        }

        void acknowledge(String step, long first, long last, String types) throws IOException {
            send(step, SHARE_ACKNOWLEDGE, epoch++, batch(first, last, types), "");
        }

        static String batch(long first, long last, String types) {
            return "{firstOffset:%d,lastOffset:%d,acknowledgeTypes:[%s]}".formatted(first, last, types);
        }

        void send(String step, ApiKeys key, int sessionEpoch, String batches, String more) throws IOException {
            client.send(
                    step,
                    key,
                    version,
                    "{groupId:'queue-%d',memberId:'%s',shareSessionEpoch:%d,topics:[{topicId:'%s',partitions:[{acknowledgementBatches:[%s]}]}]%s}"
                            .formatted(version, member, sessionEpoch, topicId, batches, more),
                    options().clientId(member + version));
        }
    }

    private static void sessions(ScriptClient client) throws IOException {
        Uuid id = client.topic("queued", 1, "retention.ms", "-1");
        for (int batch = 0; batch < 4; batch++) {
            RecordScripts.fill(client, "queued", "a", "b", "c");
        }
        for (int version = SHARE_FETCH.oldestVersion(); version <= SHARE_FETCH.latestVersion(); version++) {
            startAtZero(client, "queue-" + version, "queued");
            Session first = new Session(client, version, id, "first");
            Session second = new Session(client, version, id, "second");
            for (ApiKeys key : List.of(SHARE_FETCH, SHARE_ACKNOWLEDGE)) {
                first.send("without a session", key, 1, "", "");
                first.send("the end of no session", key, -1, "", "");
                first.send("acknowledgements in a first request", key, 0, Session.batch(0, 0, "1"), "");
            }
            first.fetch("a whole batch for one record", 1);
            second.fetch("the next batch for another member", 3);
            first.send("in a wrong epoch", SHARE_FETCH, 9, "", "");
            first.send("in a wrong epoch", SHARE_ACKNOWLEDGE, 9, "", "");
            first.acknowledge("the records of another member", 3, 5, "1");
            first.acknowledge("records that were not delivered", 6, 7, "1");
            first.acknowledge("backwards", 2, 0, "1");
            first.acknowledge("too few types", 0, 2, "1,1");
            first.acknowledge("no type", 0, 2, "");
            first.acknowledge("an unknown type", 0, 2, "5");
            first.acknowledge("a renewal that is not announced", 0, 2, "4");
            first.send("a renewal", SHARE_ACKNOWLEDGE, first.epoch++, Session.batch(0, 2, "4"), ",isRenewAck:true");
            first.acknowledge("accepted, released and rejected", 0, 2, "1,2,3");
            first.acknowledge("a record below the start", 0, 0, "1");
            first.acknowledge("a rejected record", 2, 2, "1");
            client.sendAllVersions(
                    "the lag of queue " + version, DESCRIBE_SHARE_GROUP_OFFSETS, allOffsets("queue-" + version));
            second.fetch("the released record", 1);
            second.send(
                    "with acknowledgements and a strict limit",
                    SHARE_FETCH,
                    second.epoch++,
                    Session.batch(1, 1, "1") + "," + Session.batch(3, 5, "1"),
                    Session.WAITING.formatted(2) + ",shareAcquireMode:1");
            if (version >= 2) {
                second.send(
                        "a renewal that asks for records",
                        SHARE_FETCH,
                        second.epoch,
                        Session.batch(6, 7, "4"),
                        ",isRenewAck:true");
                second.send(
                        "a renewal",
                        SHARE_FETCH,
                        second.epoch++,
                        Session.batch(6, 7, "4"),
                        ",isRenewAck:true,maxBytes:0");
            }
            first.fetch("the rest", 100);
            second.send("the end of a session", SHARE_ACKNOWLEDGE, -1, Session.batch(6, 6, "1"), "");
            first.acknowledge("the last record", 11, 11, "1");
            first.fetch("the records of the ended session", 100);
            first.send("the end of a session", SHARE_FETCH, -1, Session.batch(7, 10, "1"), "");
            client.send("the end of queue " + version, DESCRIBE_SHARE_GROUP_OFFSETS, allOffsets("queue-" + version));
            new Session(client, version, new Uuid(7, 7), "lost").fetch("an unknown topic", 1);
        }
    }

    private static void states(ScriptClient client) throws IOException {
        Uuid id = client.topic("stated", 1);
        String request = "{groupId:'stating',topics:[{topicId:'" + id + "',partitions:[{%s}]}]}";
        client.send(
                "the share coordinator",
                ApiKeys.FIND_COORDINATOR,
                6,
                "{keyType:2,coordinatorKeys:['stating:" + new Uuid(7, 7) + ":0']}",
                options()
                        .until(answer -> ((FindCoordinatorResponseData) answer)
                                        .coordinators()
                                        .get(0)
                                        .errorCode()
                                == 0));
        ApiKeys initialize = ApiKeys.INITIALIZE_SHARE_GROUP_STATE;
        ApiKeys read = ApiKeys.READ_SHARE_GROUP_STATE;
        ApiKeys write = ApiKeys.WRITE_SHARE_GROUP_STATE;
        ApiKeys summary = ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY;
        ApiKeys delete = ApiKeys.DELETE_SHARE_GROUP_STATE;
        ScriptClient.RequestOptions loaded = options()
                .until(answer -> ResponseJson.json(answer, (short) 0).findValues("errorCode").stream()
                        .noneMatch(code -> code.asInt() == Errors.NOT_COORDINATOR.code()
                                || code.asInt() == Errors.COORDINATOR_LOAD_IN_PROGRESS.code()));
        for (ApiKeys key : List.of(read, write, summary, delete, initialize)) {
            client.sendAllVersions("no topics", key, "{groupId:'stating'}");
            client.sendAllVersions("a negative partition", key, request.formatted("partition:-1"), loaded);
            client.sendAllVersions("an unknown partition", key, request.formatted("partition:9"), loaded);
            client.sendAllVersions("without a state", key, request.formatted(""), loaded);
        }
        client.send("in a later epoch", initialize, request.formatted("stateEpoch:5,startOffset:10"));
        client.send("in an earlier epoch", initialize, request.formatted("stateEpoch:4,startOffset:0"));
        client.sendAllVersions("a new state", summary, request.formatted(""));
        client.send("a new state", read, request.formatted("leaderEpoch:3"));
        client.send("by an earlier leader", read, request.formatted("leaderEpoch:2"));
        client.sendAllVersions("by an earlier leader", write, request.formatted("stateEpoch:5,leaderEpoch:2"));
        client.sendAllVersions("in an earlier epoch", write, request.formatted("stateEpoch:4,leaderEpoch:3"));
        String batches = request.formatted(
                "stateEpoch:5,leaderEpoch:3,startOffset:%d,deliveryCompleteCount:%d,stateBatches:[{firstOffset:%d,lastOffset:%d,deliveryState:%d,deliveryCount:%d}]");
        client.sendAllVersions("released records", write, batches.formatted(10, 0, 10, 19, 0, 1));
        client.sendAllVersions("accepted records among them", write, batches.formatted(12, 2, 14, 15, 2, 2));
        client.send("merged batches", read, request.formatted("leaderEpoch:4"));
        client.sendAllVersions("merged batches", summary, request.formatted(""));
        client.send("a state", delete, request.formatted(""));
        client.send("a deleted state", read, request.formatted("leaderEpoch:4"));
    }
}
