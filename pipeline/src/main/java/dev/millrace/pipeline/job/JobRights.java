package dev.millrace.pipeline.job;

import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.pipeline.graph.JobTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;

/** Names the rights that a job lacks. */
record JobRights(String applicationId, JobTopics topics) {

    String remedy(AuthorizationException refusal) {
        if (refusal instanceof TransactionalIdAuthorizationException) {
            return forPrefix("write", "transactional-id");
        }
        List<Right> rights = new ArrayList<>();
        if (refusal instanceof GroupAuthorizationException) {
            rights.add(Right.onGroup(READ, applicationId));
        } else if (refusal instanceof TopicAuthorizationException refused) {
            for (String topic : new TreeSet<>(refused.unauthorizedTopics())) {
                boolean read = topics.reads(topic) || topics.global().contains(topic);
                boolean written = topics.outputs().contains(topic);
                if (!read && !written && topic.startsWith(applicationId + "-")) {
                    return forPrefix("create,read,write,delete,describe-configs", "topic");
                }
                if (read) {
                    rights.add(Right.onTopic(READ, topic));
                }
                if (written || !read) {
                    rights.add(Right.onTopic(WRITE, topic));
                }
            }
        }
        return Login.JOB.needs(rights);
    }

    private String forPrefix(String operations, String type) {
        String prefix = applicationId + "-";
        return Login.JOB.needs(
                operations + " on each " + type + " that begins with " + prefix,
                "millrace acls grant " + Login.JOB.user() + " --operation " + operations + " --" + type + " " + prefix
                        + " --prefix");
    }
}
