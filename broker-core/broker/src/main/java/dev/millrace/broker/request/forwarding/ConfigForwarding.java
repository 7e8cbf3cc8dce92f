package dev.millrace.broker.request.forwarding;

import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.metadata.controller.ConfigAlteration;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.MappedCallback;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;

/** Checks config changes on the broker, which alone knows its settings file and its directories, and forwards the valid ones. Any thread. */
final class ConfigForwarding {
    private final Forwarder forwarder;
    private final ControllerSettings settings;

    ConfigForwarding(Forwarder forwarder, ControllerSettings settings) {
        this.forwarder = forwarder;
        this.settings = settings;
    }

    void forward(AlterConfigs command, ClusterImage image, @Nullable AuthorizableRequestContext caller) {
        // The controller may know a topic that this broker has not seen yet.
        List<AlterConfigs.Outcome> outcomes = ConfigAlteration.validate(command, image, settings).stream()
                .filter(outcome ->
                        outcome.error() != null && !(outcome.error() instanceof UnknownTopicOrPartitionException))
                .collect(Collectors.toCollection(ArrayList::new));
        Set<ConfigResource> refused =
                outcomes.stream().map(AlterConfigs.Outcome::resource).collect(Collectors.toSet());
        List<AlterConfigs.Alteration> valid = command.resources().stream()
                .filter(alteration -> !refused.contains(alteration.resource()))
                .toList();
        if (valid.isEmpty()) {
            command.callback().answer(outcomes);
            return;
        }
        AbstractRequest.Builder<?> request = valid.get(0).replace()
                ? replacing(valid, command.validateOnly())
                : incremental(valid, command.validateOnly());
        forwarder.send(request, caller, new MappedCallback<>(command.callback(), response -> {
            errorsIn(response)
                    .forEach((resource, error) -> outcomes.add(
                            new AlterConfigs.Outcome(resource, error.isSuccess() ? null : error.exception())));
            return outcomes;
        }));
    }

    private static AbstractRequest.Builder<?> replacing(
            List<AlterConfigs.Alteration> alterations, boolean validateOnly) {
        Map<ConfigResource, AlterConfigsRequest.Config> configs = new LinkedHashMap<>();
        alterations.forEach(alteration -> configs.put(
                alteration.resource(),
                new AlterConfigsRequest.Config(alteration.changes().stream()
                        .map(change -> new AlterConfigsRequest.ConfigEntry(change.key(), change.value()))
                        .toList())));
        return new AlterConfigsRequest.Builder(configs, validateOnly);
    }

    private static AbstractRequest.Builder<?> incremental(
            List<AlterConfigs.Alteration> alterations, boolean validateOnly) {
        Map<ConfigResource, Collection<AlterConfigOp>> configs = new LinkedHashMap<>();
        alterations.forEach(alteration -> configs.put(
                alteration.resource(),
                alteration.changes().stream()
                        .map(change -> new AlterConfigOp(
                                new ConfigEntry(change.key(), change.value()),
                                AlterConfigOp.OpType.valueOf(change.operation().name())))
                        .toList()));
        return new IncrementalAlterConfigsRequest.Builder(configs.keySet(), configs, validateOnly);
    }

    private static Map<ConfigResource, ApiError> errorsIn(AbstractResponse response) {
        return response instanceof AlterConfigsResponse replaced
                ? replaced.errors()
                : IncrementalAlterConfigsResponse.fromResponseData(
                        (IncrementalAlterConfigsResponseData) response.data());
    }
}
