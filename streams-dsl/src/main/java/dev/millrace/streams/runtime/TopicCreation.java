package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates internal topics, and accepts those that another instance has created meanwhile.
 *
 * @param optionalConfig settings that older brokers neither know nor need; a refused topic is created without them
 */
record TopicCreation(Admin admin, Map<String, String> optionalConfig) {

    private static final Logger LOG = LoggerFactory.getLogger(TopicCreation.class);

    void create(Collection<NewTopic> topics) throws InterruptedException {
        Map<String, KafkaFuture<Void>> results = admin.createTopics(topics).values();
        var refused = new ArrayList<NewTopic>();
        for (NewTopic topic : topics) {
            try {
                TopicSetup.await(requireNonNull(results.get(topic.name())));
                LOG.info("Topic created: topic={} partitions={}", topic.name(), topic.numPartitions());
            } catch (TopicExistsException madeMeanwhile) {
                LOG.debug("Topic exists: topic={}", topic.name());
            } catch (TopicAuthorizationException unnamed) {
                throw new TopicAuthorizationException(
                        "Not authorized to create topic " + topic.name(), Set.of(topic.name()));
            } catch (InvalidConfigurationException e) {
                if (!topic.configs().entrySet().removeAll(optionalConfig.entrySet())) {
                    throw e;
                }
                LOG.info(
                        "Topic refused; trying without optional settings: topic={} cause={}",
                        topic.name(),
                        e.getMessage());
                refused.add(topic);
            }
        }
        if (!refused.isEmpty()) {
            create(refused);
        }
    }
}
