package dev.millrace.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class TopicCreationTest {

    private static final String POLICY = "cleanup.policy";
    private static final String LIMIT = "message.timestamp.after.max.ms";
    private static final Map<String, String> CONFIG = Map.of(POLICY, "compact", LIMIT, "1000");

    private final Map<String, Map<String, String>> created = new HashMap<>();

    @Test
    void keeps_the_optional_settings_that_a_broker_knows() throws InterruptedException {
        createOnBrokerThatKnows(POLICY, LIMIT);
        assertThat(created).isEqualTo(Map.of("a", CONFIG, "b", CONFIG));
    }

    @Test
    void leaves_out_the_optional_settings_that_a_broker_refuses() throws InterruptedException {
        createOnBrokerThatKnows(POLICY);
        assertThat(created).isEqualTo(Map.of("a", Map.of(POLICY, "compact"), "b", Map.of(POLICY, "compact")));
    }

    @Test
    void fails_if_a_broker_refuses_another_setting() {
        assertThatThrownBy(() -> createOnBrokerThatKnows(LIMIT)).isInstanceOf(InvalidConfigurationException.class);
        assertThat(created).isEmpty();
    }

    private void createOnBrokerThatKnows(String... settings) throws InterruptedException {
        var admin = (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> createTopics((Collection<?>) arguments[0], Set.of(settings)));
        new TopicCreation(admin, Map.of(LIMIT, "1000")).create(List.of(topic("a"), topic("b")));
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, 1, (short) 1).configs(new HashMap<>(CONFIG));
    }

    private CreateTopicsResult createTopics(Collection<?> topics, Set<String> known) {
        var results = new HashMap<String, KafkaFuture<TopicMetadataAndConfig>>();
        for (Object each : topics) {
            var topic = (NewTopic) each;
            var result = new KafkaFutureImpl<TopicMetadataAndConfig>();
            if (known.containsAll(topic.configs().keySet())) {
                created.put(topic.name(), Map.copyOf(topic.configs()));
                result.complete(null);
            } else {
                result.completeExceptionally(new InvalidConfigurationException("Unknown topic config name"));
            }
            results.put(topic.name(), result);
        }
        return new CreateTopicsResult(results) {};
    }
}
