package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Map;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** Handles ApiVersions (key 18): lists the supported API versions and features. It is every client's first request. */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest, ApiVersionsResponseData> {

    /** The first version whose clients can read a feature with the minimum level 0 (KAFKA-17492). */
    private static final short LEVEL_ZERO_VERSION = 4;

    /** Port to the features of the cluster (KIP-584). Called for every request. */
    public interface Features {

        /** Returns the levels that this broker supports. */
        Map<String, SupportedVersionRange> supported();

        /** Returns the levels that the cluster uses; features at level 0 are left out. */
        Map<String, Short> finalized();

        /** Returns the epoch of the finalized features, which grows with every change; -1 if unknown. */
        long epoch();
    }

    private final ApiHandlers table;
    private final Features features;

    ApiVersionsHandler(ApiHandlers table, Features features) {
        this.table = table;
        this.features = features;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.API_VERSIONS;
    }

    @Override
    public AccessRule<ApiVersionsRequest, ApiVersionsResponseData> rule() {
        return AccessRule.open();
    }

    @Override
    public void handle(ApiRequest<ApiVersionsRequest> request, ResponseCallback<ApiVersionsResponseData> callback) {
        if (request.body().hasUnsupportedRequestVersion()) {
            callback.fail(Errors.UNSUPPORTED_VERSION.exception());
        } else if (!request.body().isValid()) {
            callback.fail(Errors.INVALID_REQUEST.exception());
        } else {
            callback.answer(answer(request.version()));
        }
    }

    private ApiVersionsResponseData answer(short version) {
        return new ApiVersionsResponse.Builder()
                .setApiVersions(table.versions().advertised())
                .setSupportedFeatures(org.apache.kafka.common.feature.Features.supportedFeatures(features.supported()))
                .setFinalizedFeatures(features.finalized())
                .setFinalizedFeaturesEpoch(features.epoch())
                .setAlterFeatureLevel0(version < LEVEL_ZERO_VERSION)
                .build()
                .data();
    }
}
