package dev.millrace.cli.run;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.worker.client.DeclaredTopics;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;

/** Creates the topics of a pipeline. An existing topic must have the declared number of partitions. */
final class Topics {

    private final Admin admin;

    Topics(Admin admin) {
        this.admin = admin;
    }

    /**
     * Checks a topic's name before anything is started.
     *
     * @param source the part of the pipeline with the name
     * @throws UserError when clusters refuse the name
     */
    static void requireValid(String source, String name) {
        try {
            Topic.validate(name);
        } catch (InvalidTopicException e) {
            throw new UserError(
                    source + ": no topic can be called '" + name
                            + "': choose at most 249 letters from a to z, digits, '.', '_' and '-'",
                    e);
        }
    }

    /**
     * Creates missing topics.
     *
     * @return the names of the created topics
     * @throws UserError when an existing topic has another number of partitions, or the cluster refuses one
     */
    List<String> ensure(Map<String, Pipeline.Topic> declared) {
        var topics = new DeclaredTopics(admin);
        List<ApplyRequest.Topic> missing = topics.missing(Pipeline.Topic.named(declared), error -> {
            throw new UserError(error);
        });
        missing.forEach(topics::create);
        return missing.stream().map(ApplyRequest.Topic::name).toList();
    }
}
