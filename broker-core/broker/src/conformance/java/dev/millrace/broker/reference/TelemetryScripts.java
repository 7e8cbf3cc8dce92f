package dev.millrace.broker.reference;

import static dev.millrace.broker.reference.ConfigScripts.CLIENT_METRICS;
import static dev.millrace.broker.reference.ConfigScripts.alter;
import static dev.millrace.broker.reference.ConfigScripts.describe;
import static dev.millrace.broker.reference.ConfigScripts.valueOf;
import static dev.millrace.broker.reference.ScriptClient.options;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.PUSH_TELEMETRY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;

/** Scripts for client metrics (KIP-714). The broker has no receiver for them, but still validates pushes. */
final class TelemetryScripts {

    static final Script CLIENT_METRICS_SCRIPT = new Script("client metrics", TelemetryScripts::clientMetrics);

    private TelemetryScripts() {}

    private static void clientMetrics(ScriptClient client) throws IOException {
        client.sendAllVersions(
                "of a subscription that is not there", DESCRIBE_CONFIGS, describe(CLIENT_METRICS, "metrics-none", ""));
        client.sendAllVersions("of no subscription", DESCRIBE_CONFIGS, describe(CLIENT_METRICS, "", ""));
        client.sendAllVersions(
                "a value out of bounds",
                INCREMENTAL_ALTER_CONFIGS,
                alter(CLIENT_METRICS, "metrics-a", "interval.ms set 1"));
        client.sendAllVersions(
                "a match that is none",
                INCREMENTAL_ALTER_CONFIGS,
                alter(CLIENT_METRICS, "metrics-a", "match set nope"));
        client.sendAllVersions(
                "one nobody knows", INCREMENTAL_ALTER_CONFIGS, alter(CLIENT_METRICS, "metrics-a", "nope set 1"));
        client.sendAllVersions(
                "of no name", INCREMENTAL_ALTER_CONFIGS, alter(CLIENT_METRICS, "", "interval.ms set 60000"));
        GetTelemetrySubscriptionsResponseData before =
                subscription(client, "nobody wants metrics", Uuid.ZERO_UUID, "metrics-1");
        subscription(client, "asked again too soon", before.clientInstanceId(), "metrics-1");
        client.send(
                "pushed by a client nobody knows",
                PUSH_TELEMETRY,
                0,
                "{clientInstanceId:'AAAAAAAAAAAAAAAAAAAAAQ',subscriptionId:5}",
                options().clientId("metrics-2"));
        client.send(
                "pushed by nobody",
                PUSH_TELEMETRY,
                0,
                "{subscriptionId:5}",
                options().clientId("metrics-2"));

        client.sendAllVersions(
                "a subscription",
                INCREMENTAL_ALTER_CONFIGS,
                alter(
                        CLIENT_METRICS,
                        "metrics-a",
                        "interval.ms set 60000",
                        "metrics set org.apache.kafka.",
                        "match set client_id=metrics-.*"));
        client.send(
                "its settings",
                DESCRIBE_CONFIGS,
                4,
                describe(CLIENT_METRICS, "metrics-a", ",includeSynonyms:true"),
                options()
                        .until(answer -> valueOf((DescribeConfigsResponseData) answer, "interval.ms")
                                .equals("60000")));
        client.send(
                "and what they are for",
                DESCRIBE_CONFIGS,
                4,
                describe(CLIENT_METRICS, "metrics-a", ",includeDocumentation:true"));
        GetTelemetrySubscriptionsResponseData wanted =
                subscription(client, "somebody wants them", Uuid.ZERO_UUID, "metrics-3");
        subscription(client, "another client's nobody wants", Uuid.ZERO_UUID, "other-3");
        String of = "{clientInstanceId:'%s',subscriptionId:%d"
                .formatted(wanted.clientInstanceId(), wanted.subscriptionId());
        client.send(
                "pushed for an old subscription",
                PUSH_TELEMETRY,
                0,
                "{clientInstanceId:'%s',subscriptionId:%d}"
                        .formatted(wanted.clientInstanceId(), wanted.subscriptionId() ^ 1),
                options().clientId("metrics-3"));
        client.send(
                "again too soon",
                PUSH_TELEMETRY,
                0,
                of + ",compressionType:9}",
                options().clientId("metrics-3"));
        pushes(client);
        software(client);
        client.sendAllVersions(
                "no subscription any more",
                INCREMENTAL_ALTER_CONFIGS,
                alter(CLIENT_METRICS, "metrics-a", "interval.ms delete", "metrics delete", "match delete"));
    }

    private static GetTelemetrySubscriptionsResponseData subscription(
            ScriptClient client, String title, Uuid instance, String clientId) throws IOException {
        return client.send(
                title,
                GET_TELEMETRY_SUBSCRIPTIONS,
                0,
                "{clientInstanceId:'%s'}".formatted(instance),
                options().clientId(clientId));
    }

    private static void pushes(ScriptClient client) throws IOException {
        String packed = Base64.getEncoder().encodeToString(gzip(new byte[100]));
        String expanding = Base64.getEncoder().encodeToString(gzip(new byte[2 << 20]));
        String[][] steps = {
            {"nothing", "compressionType:0"},
            {"something", "metrics:'AQID'"},
            {"something that is packed", "compressionType:1,metrics:'" + packed + "'"},
            {"packed otherwise than it says", "compressionType:4,metrics:'" + packed + "'"},
            {"packed as nobody knows", "compressionType:9,metrics:'" + packed + "'"},
            {"too much", "metrics:'" + "AAAA".repeat(360_000) + "'"},
            {"too much when it is unpacked", "compressionType:1,metrics:'" + expanding + "'"},
        };
        for (int i = 0; i < steps.length; i++) {
            String clientId = "metrics-push-" + i;
            String push = "{%s,%s".formatted(wanted(client, clientId), steps[i][1]);
            client.send(
                    "pushed: " + steps[i][0],
                    PUSH_TELEMETRY,
                    0,
                    push + "}",
                    options().clientId(clientId));
            client.send(
                    "pushed again: " + steps[i][0],
                    PUSH_TELEMETRY,
                    0,
                    push + "}",
                    options().clientId(clientId));
            client.send(
                    "the last: " + steps[i][0],
                    PUSH_TELEMETRY,
                    0,
                    push + ",terminating:true}",
                    options().clientId(clientId));
            client.send(
                    "after the last: " + steps[i][0],
                    PUSH_TELEMETRY,
                    0,
                    push + "}",
                    options().clientId(clientId));
            client.send(
                    "and after that: " + steps[i][0],
                    PUSH_TELEMETRY,
                    0,
                    push + "}",
                    options().clientId(clientId));
        }
        String unpacked = "{%s,compressionType:9,metrics:'AQID'}".formatted(wanted(client, "metrics-ask"));
        client.send(
                "pushed, to ask again", PUSH_TELEMETRY, 0, unpacked, options().clientId("metrics-ask"));
        client.send(
                "asked again after an error",
                GET_TELEMETRY_SUBSCRIPTIONS,
                0,
                unpacked.replaceFirst(",.*", "}"),
                options().clientId("metrics-ask"));
    }

    /** Requests the subscription that a client needs in order to push. */
    private static String wanted(ScriptClient client, String clientId) throws IOException {
        GetTelemetrySubscriptionsResponseData wanted =
                subscription(client, "asked by " + clientId, Uuid.ZERO_UUID, clientId);
        return "clientInstanceId:'%s',subscriptionId:%d".formatted(wanted.clientInstanceId(), wanted.subscriptionId());
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static void software(ScriptClient client) throws IOException {
        String[][] subscriptions = {
            {"metrics-b", "client_software_name=unknown"},
            {"metrics-c", "client_software_name=script;client_software_version=1.0"},
            {"metrics-d", "client_source_address=127.0.0.1;client_id=told.*"},
            {"metrics-e", "client_source_port=1;client_id=told.*"},
        };
        for (String[] subscription : subscriptions) {
            client.sendUnrecorded(
                    INCREMENTAL_ALTER_CONFIGS,
                    alter(
                            CLIENT_METRICS,
                            subscription[0],
                            "interval.ms set 50000",
                            "metrics set " + subscription[0],
                            "match set " + subscription[1].replace(';', ',')));
        }
        client.send(
                "by a client that does not say what it is",
                GET_TELEMETRY_SUBSCRIPTIONS,
                0,
                "{}",
                options()
                        .clientId("untold")
                        .until(answer -> ((GetTelemetrySubscriptionsResponseData) answer)
                                .requestedMetrics()
                                .contains("metrics-b")));
        client.send(
                "a client says what it is",
                API_VERSIONS,
                4,
                "{clientSoftwareName:'script',clientSoftwareVersion:'1.0'}",
                options().clientId("told").recordedAs(answer -> answer.get("errorCode")));
        client.send(
                "by that client",
                GET_TELEMETRY_SUBSCRIPTIONS,
                0,
                "{}",
                options().clientId("told").recordedAs(TelemetryScripts::sorted));
        for (String[] subscription : subscriptions) {
            client.sendUnrecorded(
                    INCREMENTAL_ALTER_CONFIGS,
                    alter(CLIENT_METRICS, subscription[0], "interval.ms delete", "metrics delete", "match delete"));
        }
    }

    /** Kafka returns the metrics of several subscriptions in no particular order. */
    private static JsonNode sorted(JsonNode answer) {
        List<String> names = new ArrayList<>();
        answer.get("requestedMetrics").forEach(name -> names.add(name.asText()));
        ArrayNode inOrder = ((ObjectNode) answer).putArray("requestedMetrics");
        names.stream().sorted().forEach(inOrder::add);
        return answer;
    }
}
