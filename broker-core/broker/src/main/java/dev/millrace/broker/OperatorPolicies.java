package dev.millrace.broker;

import dev.millrace.broker.metadata.controller.Policies;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.jspecify.annotations.Nullable;

/** Owns the plugins in create.topic.policy.class.name and alter.config.policy.class.name. */
final class OperatorPolicies implements AutoCloseable {

    static final String CREATE_TOPIC_POLICY = "create.topic.policy.class.name";
    static final String ALTER_CONFIG_POLICY = "alter.config.policy.class.name";

    private final @Nullable CreateTopicPolicy createTopicPolicy;
    private final @Nullable AlterConfigPolicy alterConfigPolicy;

    /**
     * Instantiates and configures both plugins.
     *
     * @throws ConfigException with a one-line message for the user: a missing class, a class that is no policy, or
     *     settings that it rejects
     */
    OperatorPolicies(BrokerConfig config) {
        createTopicPolicy = policy(config, CREATE_TOPIC_POLICY, CreateTopicPolicy.class);
        try {
            alterConfigPolicy = policy(config, ALTER_CONFIG_POLICY, AlterConfigPolicy.class);
        } catch (ConfigException e) {
            Utils.closeQuietly(createTopicPolicy, CREATE_TOPIC_POLICY);
            throw e;
        }
    }

    private static <T extends Configurable & AutoCloseable> @Nullable T policy(
            BrokerConfig config, String setting, Class<T> type) {
        String name = config.configured().get(setting);
        if (name == null || name.isEmpty()) {
            return null;
        }
        return new PluginClass<>(setting, name, type).create(config.all());
    }

    Policies policies() {
        return new Policies(createTopicPolicy, alterConfigPolicy);
    }

    @Override
    public void close() {
        Utils.closeQuietly(createTopicPolicy, CREATE_TOPIC_POLICY);
        Utils.closeQuietly(alterConfigPolicy, ALTER_CONFIG_POLICY);
    }
}
