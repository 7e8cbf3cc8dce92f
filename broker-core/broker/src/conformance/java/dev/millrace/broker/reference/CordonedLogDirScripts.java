package dev.millrace.broker.reference;

import static dev.millrace.broker.reference.ConfigScripts.alter;
import static dev.millrace.broker.reference.LogDirMoveScripts.move;
import static dev.millrace.broker.reference.LogDirMoveScripts.placed;
import static dev.millrace.broker.reference.LogDirMoveScripts.where;
import static dev.millrace.broker.reference.ScriptClient.options;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_REPLICA_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;

/** Scripts for cordoned log directories (KIP-1066). The last step of each resets the config. */
final class CordonedLogDirScripts {

    static final List<Script> ALL = List.of(
            new Script("cordoned log dirs", CordonedLogDirScripts::cordoned),
            new Script("cordons refused", CordonedLogDirScripts::refused));

    private static final int BROKER = 4;
    private static final String CORDONED = "cordoned.log.dirs";

    private CordonedLogDirScripts() {}

    /** Waits until the broker reports these directories as cordoned and the controller has been informed. */
    private static void take(ScriptClient client, String step, List<String> dirs, String operation, String... cordoned)
            throws IOException {
        client.send(step, INCREMENTAL_ALTER_CONFIGS, alter(BROKER, "1", CORDONED + operation));
        client.send(
                step + ", as described",
                DESCRIBE_LOG_DIRS,
                DESCRIBE_LOG_DIRS.latestVersion(),
                "{topics:[]}",
                placed(dirs, "")
                        .until(answer ->
                                cordonedOf((DescribeLogDirsResponseData) answer).equals(List.of(cordoned))));
        boolean all = cordoned.length == dirs.size();
        String wanted = "{timeoutMs:30000,validateOnly:true,topics:[%s]}".formatted(topic("cordoned-x", 1));
        client.await(
                step,
                () -> client.<CreateTopicsResponseData>sendUnrecorded(CREATE_TOPICS, wanted).topics().stream()
                        .allMatch(topic -> (topic.errorCode() != 0) == all));
    }

    private static List<String> cordonedOf(DescribeLogDirsResponseData answer) {
        return answer.results().stream()
                .filter(DescribeLogDirsResult::isCordoned)
                .map(DescribeLogDirsResult::logDir)
                .sorted()
                .toList();
    }

    private static String topic(String name, int partitions) {
        return "{name:'%s',numPartitions:%d,replicationFactor:1}".formatted(name, partitions);
    }

    private static void create(ScriptClient client, String step, String topics) throws IOException {
        client.sendAllVersions(step, CREATE_TOPICS, "{timeoutMs:30000,topics:[" + topics + "]}");
    }

    private static void describe(ScriptClient client, String step, List<String> dirs) throws IOException {
        client.send(
                step,
                DESCRIBE_CONFIGS,
                DESCRIBE_CONFIGS.latestVersion(),
                "{resources:[{resourceType:4,resourceName:'1',configurationKeys:['%s']}],includeSynonyms:true}"
                        .formatted(CORDONED),
                options().recordedAs(answer -> {
                    answer.findParents("value").forEach(parent -> number((ObjectNode) parent, dirs));
                    return answer;
                }));
    }

    /** Replaces the paths of directories, which differ between brokers, by numbers. */
    private static void number(ObjectNode config, List<String> dirs) {
        JsonNode value = config.get("value");
        if (value.isTextual()) {
            String text = value.asText();
            for (int i = 0; i < dirs.size(); i++) {
                text = text.replace(dirs.get(i), "<folder " + (i + 1) + ">");
            }
            config.put("value", text);
        }
    }

    private static void more(ScriptClient client, String step, String topic, int count, String assignments)
            throws IOException {
        client.sendAllVersions(
                step,
                CREATE_PARTITIONS,
                "{timeoutMs:30000,topics:[{name:'%s',count:%d,assignments:%s}]}".formatted(topic, count, assignments));
    }

    private static void awaitLog(ScriptClient client, String topic, int partition) {
        String wanted = "{topics:[{topic:'%s',partitions:[%d]}]}".formatted(topic, partition);
        client.await(
                topic,
                () -> client.<DescribeLogDirsResponseData>sendUnrecorded(DESCRIBE_LOG_DIRS, wanted).results().stream()
                        .anyMatch(result -> !result.topics().isEmpty()));
    }

    private static void cordoned(ScriptClient client) throws IOException {
        List<String> dirs = LogDirMoveScripts.dirs(client);
        String first = dirs.get(0);
        String second = dirs.get(1);
        String third = dirs.get(2);
        for (String name : List.of("a", "b", "c", "d", "e", "f2", "f3", "f4", "f5", "f6", "f7")) {
            client.dropTopic("cordoned-" + name);
        }
        client.sendUnrecorded(ALTER_REPLICA_LOG_DIRS, move(first, "cordoned-a", 0));
        client.sendUnrecorded(ALTER_REPLICA_LOG_DIRS, move(first, "cordoned-c", 0));
        client.topic("cordoned-a", 1, "retention.ms", "-1");
        where(client, "before", dirs, "cordoned-a", 1);
        client.send(
                "only to see whether",
                INCREMENTAL_ALTER_CONFIGS,
                alter(BROKER, "1", CORDONED + " set " + first).replace("{resources", "{validateOnly:true,resources"));
        describe(client, "nothing came of it", dirs);

        take(client, "the first and the second", dirs, " set " + first + "," + second, first, second);
        describe(client, "the setting", dirs);
        client.sendAllVersions("as older clients see it", DESCRIBE_LOG_DIRS, "{topics:[]}", placed(dirs, ""));
        client.topic("cordoned-b", 3);
        where(client, "new ones are elsewhere", dirs, "cordoned-b", 3);
        client.topic("cordoned-c", 1);
        where(client, "one that was to be there is", dirs, "cordoned-c", 1);
        RecordScripts.fill(client, "cordoned-a", "one", "two");
        where(client, "what was there takes records", dirs, "cordoned-a", 1);
        Object[][] moves = {
            {"from elsewhere", first, "cordoned-b", new int[] {0}},
            {"to where it is", first, "cordoned-a", new int[] {0}},
            {"to another one that is cordoned", second, "cordoned-a", new int[] {0}},
            {"some of which are not there", first, "cordoned-b", new int[] {0, 1, 9, -1}},
            {"of a topic that is not there", first, "cordoned-none", new int[] {0}},
            {"of a topic of a name too long to move", first, "x".repeat(249), new int[] {0}},
            {"of a topic of no name", first, "", new int[] {0}},
            {"of none", first, "cordoned-b", new int[0]},
        };
        for (Object[] step : moves) {
            client.sendAllVersions(
                    "moves " + step[0], ALTER_REPLICA_LOG_DIRS, move((String) step[1], (String) step[2], (int[])
                            step[3]));
        }
        where(client, "nothing has moved", dirs, "cordoned-b", 3);
        client.sendAllVersions("one moves away", ALTER_REPLICA_LOG_DIRS, move(third, "cordoned-a", 0));
        where(client, "it has moved away", dirs, "cordoned-a", 1);
        client.sendAllVersions("and not back", ALTER_REPLICA_LOG_DIRS, move(first, "cordoned-a", 0));

        take(client, "another one", dirs, " append " + third, first, second, third);
        create(client, "a topic", topic("cordoned-x", 1));
        create(client, "a topic of two replicas", "{name:'cordoned-x',numPartitions:1,replicationFactor:2}");
        create(client, "a topic of no replicas", "{name:'cordoned-x',numPartitions:1,replicationFactor:0}");
        create(client, "a topic of no partitions", topic("cordoned-x", 0));
        create(client, "a topic that is there", topic("cordoned-a", 1));
        create(client, "a topic and another one", topic("cordoned-x", 1) + "," + topic("cordoned-y", 1));
        create(
                client,
                "a topic by hand",
                "{name:'cordoned-f#',numPartitions:-1,replicationFactor:-1,assignments:[{partitionIndex:0,brokerIds:[1]}]}");
        awaitLog(client, "cordoned-f7", 0);
        where(client, "it lies in the first", dirs, "cordoned-f7", 1);
        more(client, "more partitions", "cordoned-a", 2, "null");
        more(client, "fewer partitions", "cordoned-b", 2, "null");
        client.send(
                "a partition by hand",
                CREATE_PARTITIONS,
                "{timeoutMs:30000,topics:[{name:'cordoned-a',count:2,assignments:[{brokerIds:[1]}]}]}");
        awaitLog(client, "cordoned-a", 1);
        where(client, "it lies in the first too", dirs, "cordoned-a", 2);
        for (String again : List.of("", " again")) {
            client.sendAllVersions(
                    "a topic is asked for" + again,
                    METADATA,
                    4,
                    ScriptClient.LATEST,
                    "{allowAutoTopicCreation:true,topics:[{name:'cordoned-e'}]}",
                    options().recordedAs(answer -> answer.get("topics")));
        }
        RecordScripts.fill(client, "cordoned-a", "three");
        where(client, "records go on", dirs, "cordoned-a", 2);

        take(client, "the second no longer", dirs, " subtract " + second, first, third);
        client.topic("cordoned-d", 2);
        where(client, "new ones are there", dirs, "cordoned-d", 2);
        take(client, "all", dirs, " set *", first, second, third);
        describe(client, "the setting of all", dirs);
        create(client, "a topic, with all", topic("cordoned-x", 1));
        take(client, "none", dirs, " set ");
        describe(client, "the setting of none", dirs);
        take(client, "with blanks", dirs, " set  " + first + " , " + third + " ", first, third);
        describe(client, "the setting with blanks", dirs);
        take(client, "one twice", dirs, " set " + second + "," + second, second);
        describe(client, "the setting of one twice", dirs);
        take(client, "no setting", dirs, " delete");
        describe(client, "none is set", dirs);
        client.sendAllVersions("one moves back", ALTER_REPLICA_LOG_DIRS, move(first, "cordoned-b", 0));
        where(client, "it has moved back", dirs, "cordoned-b", 3);
    }

    private static void refused(ScriptClient client) throws IOException {
        List<String> dirs = LogDirMoveScripts.dirs(client);
        String first = dirs.get(0);
        String[][] values = {
            {"that is none", "/nowhere/at/all"},
            {"one of them and one that is none", first + ",/nowhere"},
            {"among which they are", first.substring(0, first.lastIndexOf('/'))},
            {"by a relative name", first.substring(first.lastIndexOf('/') + 1)},
            {"with a slash behind", first + "/"},
            {"and one of no name", first + ","},
            {"all of no name", ","},
            {"all and one of them", "*," + first},
            {"one of them and all", first + ",*"},
            {"by a pattern", first.substring(0, first.length() - 1) + "*"},
        };
        for (String[] value : values) {
            client.sendAllVersions("a folder " + value[0], INCREMENTAL_ALTER_CONFIGS, set("1", value[1]));
            client.sendAllVersions(
                    "in place of all others, a folder " + value[0],
                    ALTER_CONFIGS,
                    "{resources:[{resourceType:4,resourceName:'1',configs:[{name:'%s',value:'%s'}]}]}"
                            .formatted(CORDONED, value[1]));
        }
        for (String value : List.of("*", "", first, "/nowhere")) {
            client.sendAllVersions(
                    "for all brokers, " + value.replace(first, "one"), INCREMENTAL_ALTER_CONFIGS, set("", value));
        }
        client.sendAllVersions("for a broker that is not there", INCREMENTAL_ALTER_CONFIGS, set("9", "*"));
        client.sendAllVersions(
                "one more that is none", INCREMENTAL_ALTER_CONFIGS, alter(BROKER, "1", CORDONED + " append /nowhere"));
        describe(client, "nothing came of it", dirs);
        client.sendAllVersions(
                "one less that is none", INCREMENTAL_ALTER_CONFIGS, alter(BROKER, "1", CORDONED + " subtract /no"));
        take(client, "back", dirs, " delete");
        describe(client, "none is set", dirs);
    }

    private static String set(String broker, String value) {
        return alter(BROKER, broker, CORDONED + " set " + value);
    }
}
