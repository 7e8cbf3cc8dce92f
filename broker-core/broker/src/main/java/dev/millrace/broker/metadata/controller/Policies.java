package dev.millrace.broker.metadata.controller;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operator's policies for new topics (KIP-108) and config changes (KIP-133), after all other checks have
 * passed. They run on the metadata loop and block it, as in Kafka's controller.
 */
public record Policies(
        @Nullable CreateTopicPolicy createTopic, @Nullable AlterConfigPolicy alterConfig) {

    /** No policies: everything is allowed. */
    public static final Policies NONE = new Policies(null, null);

    private static final Logger LOG = LoggerFactory.getLogger(Policies.class);

    /** @throws ApiException chosen by the policy, usually {@code PolicyViolationException} */
    void check(Supplier<CreateTopicPolicy.RequestMetadata> topic) {
        if (createTopic != null) {
            CreateTopicPolicy.RequestMetadata request = topic.get();
            validate(createTopic::validate, request, request);
        }
    }

    /** @throws ApiException chosen by the policy, usually {@code PolicyViolationException} */
    void check(AlterConfigPolicy.RequestMetadata changes) {
        if (alterConfig != null) {
            // The values may be passwords.
            validate(alterConfig::validate, changes, changes.resource());
        }
    }

    private static <T> void validate(Consumer<T> policy, T request, Object inLog) {
        try {
            policy.accept(request);
        } catch (ApiException e) {
            throw e;
        } catch (RuntimeException | LinkageError e) {
            LOG.error("policy failed; request refused: {}", inLog, e);
            throw new UnknownServerException("The policy failed: " + e + ". See the controller's log.", e);
        }
    }
}
