package dev.millrace.connect.rest;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.MissingRightsException;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Decides who sees the records that a worker has read with a connector's rights: an administrator, who could deploy a connector
 * to read them, and a user who may read them in their topics.
 */
public final class ConnectorRecords {

    private ConnectorRecords() {}

    /** Returns whether a caller sees the messages of a connector's errors and warnings, which may quote its records. */
    public static boolean showsMessages(Caller caller, ConnectWorker worker, String connector, ConnectorType type) {
        if (caller.has(HttpRole.ADMINISTER)) {
            return true;
        }
        try {
            return showsMessages(caller, type, worker.config(connector));
        } catch (RequestRefusedException e) {
            if (e.status() != 404) {
                throw e;
            }
            return false; // Deleted meanwhile.
        }
    }

    /** No topic has all that a source or a job may quote, such as a field that a transformation masks. */
    static boolean showsMessages(Caller caller, ConnectorType type, Map<String, String> config) {
        List<String> topics = ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS));
        return type == ConnectorType.SINK
                && !topics.isEmpty()
                && topics.stream()
                        .allMatch(topic ->
                                hasAclsHere(topic, config) && read(topic).isHeldBy(caller));
    }

    /** Refuses a caller who may not read a connector's dead letter queue. */
    static void requireDeadLetters(Caller caller, Map<String, String> config) {
        String queue = DeadLetterSettings.topicOf(config);
        if (caller.has(HttpRole.ADMINISTER) || queue.isEmpty()) {
            return;
        }
        if (!hasAclsHere(queue, config)) {
            throw new RequestRefusedException(
                    403,
                    "These dead letters need the role administer: the config has their topic as a reference, or has"
                            + " brokers of its own");
        }
        if (!read(queue).isHeldBy(caller)) {
            throw MissingRightsException.of(caller, List.of(read(queue)));
        }
    }

    /** Refuses a replay to a topic that the caller may not write. The letter may be the caller's own work. */
    static void requireWrite(Caller caller, String topic) {
        Right write = Right.onTopic(AclOperation.WRITE, topic);
        if (!caller.has(HttpRole.ADMINISTER) && !write.isHeldBy(caller)) {
            throw MissingRightsException.of(caller, List.of(write));
        }
    }

    /** The caller's ACLs say nothing about a name that a config provider resolves, or about another cluster. */
    private static boolean hasAclsHere(String topic, Map<String, String> config) {
        return !topic.contains("${")
                && config.keySet().stream()
                        .noneMatch(key -> key.endsWith(".override." + CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
    }

    private static Right read(String topic) {
        return Right.onTopic(AclOperation.READ, topic);
    }
}
