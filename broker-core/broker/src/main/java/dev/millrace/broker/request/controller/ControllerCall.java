package dev.millrace.broker.request.controller;

import dev.millrace.broker.request.ApiRequest;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.ControllerRequestContext;

/** One request to the controller. */
final class ControllerCall {
    /** The first versions whose clients understand THROTTLING_QUOTA_EXCEEDED. */
    private static final Map<ApiKeys, Integer> STRICT_QUOTA_VERSIONS =
            Map.of(ApiKeys.CREATE_TOPICS, 6, ApiKeys.DELETE_TOPICS, 5, ApiKeys.CREATE_PARTITIONS, 3);

    final ControllerContext services;
    final Controller controller;
    final ApiRequest<?> request;
    final ControllerRequestContext context;

    /** Whether a broker has sent the request in an envelope. */
    final boolean forwarded;

    private volatile int throttleTimeMs;

    ControllerCall(ControllerContext services, ApiRequest<?> request, boolean forwarded) {
        this.services = services;
        this.controller = services.host().controller();
        this.request = request;
        this.forwarded = forwarded;
        this.context = new ControllerRequestContext(
                request.header().data(), request.principal(), OptionalLong.empty(), this::useMutationQuota);
    }

    /** Returns the request's data, in the type that its API key implies. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    <D extends ApiMessage> D data() {
        return (D) request.body().data();
    }

    int throttleTimeMs() {
        return throttleTimeMs;
    }

    private void useMutationQuota(int partitions) {
        boolean strict = request.version()
                >= STRICT_QUOTA_VERSIONS.getOrDefault(request.header().apiKey(), 0);
        throttleTimeMs = services.quotas()
                .mutate(
                        request.peer().user(),
                        request.clientId(),
                        partitions,
                        strict,
                        services.raft().time().milliseconds());
        if (strict && throttleTimeMs > 0) {
            throw new ThrottlingQuotaExceededException(throttleTimeMs, Errors.THROTTLING_QUOTA_EXCEEDED.message());
        }
    }
}
