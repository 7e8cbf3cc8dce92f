package dev.millrace.server.http;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The role that one operation needs.
 *
 * @param template the segments of its path; one in braces stands for any
 * @param role null for an operation that needs no login
 */
public record Rule(
        String method, List<String> template, @Nullable HttpRole role, Kind kind) {

    private static final String SUBJECT = "{subject}";

    enum Kind {
        PLAIN,
        /** The role is a default. A REST extension can't declare one. */
        UNDECLARED,
        /** Registers a schema. A producer may do that for the topics that it writes. */
        REGISTRATION
    }

    static Rule of(String method, String path, @Nullable HttpRole role) {
        return of(method, path, role, Kind.PLAIN);
    }

    static Rule of(String method, String path, @Nullable HttpRole role, Kind kind) {
        List<String> template =
                Stream.of(path.split("/")).filter(part -> !part.isEmpty()).toList();
        return new Rule(method, template, role, kind);
    }

    String path() {
        return "/" + String.join("/", template);
    }

    /** @param segments decoded */
    boolean matches(String requestMethod, List<String> segments) {
        if (!method.equals(requestMethod) || template.size() != segments.size()) {
            return false;
        }
        for (int i = 0; i < template.size(); i++) {
            if (!template.get(i).startsWith("{") && !template.get(i).equals(segments.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** @param segments a path that {@link #matches} */
    boolean allows(Caller caller, List<String> segments) {
        return role == null
                || caller.has(role)
                || (kind == Kind.REGISTRATION && writesTopicOf(segments.get(template.indexOf(SUBJECT)), caller));
    }

    /** The registry reads {@code :.:orders-key} as {@code orders-key}, so only a topic's exact name is compared with ACLs. */
    private static boolean writesTopicOf(String subject, Caller caller) {
        String topic = subject.replaceFirst("-(key|value)\\z", "");
        return !topic.equals(subject)
                && Topic.isValid(topic)
                && caller.may(AclOperation.WRITE, ResourceType.TOPIC, topic);
    }

    /** Returns the rights that {@link #allows} asks for, in words. */
    String needs() {
        return "the role " + role
                + (kind == Kind.REGISTRATION ? ", or WRITE on TOPIC for the subjects TOPIC-key and TOPIC-value" : "");
    }
}
