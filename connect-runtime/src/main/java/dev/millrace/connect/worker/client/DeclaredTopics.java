package dev.millrace.connect.worker.client;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.deploy.ApplyRequest.Topic;
import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.connect.errors.ConnectException;

/** Checks and creates the topics of a pipeline. Never changes an existing topic. */
public record DeclaredTopics(ClusterAdmin cluster) {

    /**
     * Returns the topics that don't exist.
     *
     * @param errors receives a line for each topic that has another number of partitions, or that the cluster would refuse
     */
    public List<Topic> missing(List<Topic> declared, Consumer<Text> errors) {
        List<String> names = declared.stream().map(Topic::name).toList();
        Map<String, TopicDescription> descriptions = cluster.describe(cluster.topics().stream()
                .filter(name -> ClaimRules.covers(names, name))
                .toList());
        List<Topic> missing = new ArrayList<>();
        for (Topic topic : declared) {
            TopicDescription description = descriptions.get(topic.name());
            if (ClaimRules.isPrefix(topic.name())) {
                descriptions.values().stream()
                        .filter(found ->
                                ClaimRules.covers(List.of(topic.name()), found.name()) && !names.contains(found.name()))
                        .sorted(Comparator.comparing(TopicDescription::name))
                        .flatMap(found -> otherPartitions(topic, found).stream())
                        .findFirst()
                        .ifPresent(errors);
            } else if (description == null) {
                missing.add(topic);
                try {
                    create(topic, true);
                } catch (MissingAclException e) {
                    errors.accept(Text.of(e.getMessage()));
                } catch (ConnectException e) {
                    errors.accept(Text.of(e.getMessage() + "; correct topics." + topic.name() + " in the pipeline"));
                }
            } else {
                otherPartitions(topic, description).ifPresent(errors);
            }
        }
        return missing;
    }

    private static Optional<Text> otherPartitions(Topic declared, TopicDescription found) {
        int count = found.partitions().size();
        return declared.partitions() == null || declared.partitions() == count
                ? Optional.empty()
                : Optional.of(Text.of(
                        "topic " + found.name() + " has " + count + " partitions and the pipeline declares "
                                + declared.partitions()
                                + ": change the pipeline, or delete the topic (in a run or copy, with --fresh; on workers, with delete --purge)",
                        HelpPage.JOB_START.link()));
    }

    /** Returns a line for each declared setting that an existing topic does not have, except for those of its kind. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<String> differences(Topic topic) {
        Map<String, String> chosen = new TreeMap<>(topic.config());
        if (TopicKind.of(chosen).isPresent()) {
            chosen.keySet().removeAll(TopicKind.SETTINGS);
        }
        if (chosen.isEmpty()) {
            return List.of();
        }
        Map<String, String> present = cluster.settings(topic.name());
        List<String> differences = new ArrayList<>();
        chosen.forEach((name, value) -> {
            if (!value.equals(present.get(name))) {
                differences.add("topic " + topic.name() + " exists without " + name + "=" + value
                        + " and stays as it is: change it with kafka-configs");
            }
        });
        return differences;
    }

    public void create(Topic topic) {
        create(topic, false);
    }

    private void create(Topic topic, boolean validateOnly) {
        NewTopic wanted = new NewTopic(
                        topic.name(),
                        Optional.ofNullable(topic.partitions()),
                        Optional.ofNullable(topic.replicationFactor()))
                .configs(topic.config());
        try {
            var answer = cluster.client()
                    .createTopics(List.of(wanted), new CreateTopicsOptions().validateOnly(validateOnly));
            cluster.find(answer.all(), "create it", TopicExistsException.class);
        } catch (ConnectException e) {
            var failure = new ConnectException(
                    "topic " + topic.name() + " can't be created: "
                            + (e.getCause() instanceof KafkaException refusal ? refusal : e).getMessage(),
                    e);
            throw MissingAclException.explain(failure, Login.WORKER, Right.onTopic(AclOperation.CREATE, topic.name()));
        }
    }
}
