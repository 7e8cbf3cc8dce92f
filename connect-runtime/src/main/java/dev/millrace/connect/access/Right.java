package dev.millrace.connect.access;

import java.util.Locale;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** An operation on one resource, which an ACL allows. */
public record Right(AclOperation operation, ResourceType type, String name) {

    public static Right onTopic(AclOperation operation, String topic) {
        return new Right(operation, ResourceType.TOPIC, topic);
    }

    public static Right onGroup(AclOperation operation, String group) {
        return new Right(operation, ResourceType.GROUP, group);
    }

    public static Right onCluster(AclOperation operation) {
        return new Right(operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    public boolean isHeldBy(Caller caller) {
        return caller.may(operation, type, name);
    }

    /** Returns the operation as {@code millrace acls} spells it. */
    public String operationWord() {
        return word(operation);
    }

    /** Returns the type as {@code millrace acls} spells it. */
    public String typeWord() {
        return word(type);
    }

    /** Returns the command that grants this right, for a shell. */
    public String grantCommand(String user) {
        String options = "--operation " + operationWord() + " --" + typeWord()
                + (type == ResourceType.CLUSTER ? "" : (name.startsWith("-") ? "=" : " ") + quote(name));
        return "millrace acls grant "
                + (user.startsWith("-") ? options + " -- " + quote(user) : quote(user) + " " + options);
    }

    @Override
    public String toString() {
        return operationWord() + " on " + (type == ResourceType.CLUSTER ? "the cluster" : typeWord() + " " + name);
    }

    /** Returns one of Kafka's constants as on the command line, such as {@code describe-configs}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String quote(String argument) {
        return argument.matches("[\\w@%+:,./-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
