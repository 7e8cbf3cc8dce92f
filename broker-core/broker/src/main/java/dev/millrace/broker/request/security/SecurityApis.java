package dev.millrace.broker.request.security;

import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.BrokerContext;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/** Creates the handlers for requests about authentication, authorization and quotas. */
public final class SecurityApis {

    private SecurityApis() {}

    /** Returns all handlers. */
    public static List<ApiHandler<?, ?>> handlers(BrokerContext context) {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(List.of(
                new DescribeClientQuotasHandler(context),
                new AlterClientQuotasHandler(context),
                new DescribeUserScramCredentialsHandler(context),
                new AlterUserScramCredentialsHandler(context)));
        handlers.addAll(DelegationTokenHandler.handlers());
        handlers.addAll(saslHandlers());
        return handlers;
    }

    /** Returns the handlers that every listener needs, because clients learn the versions of SASL from ApiVersions. */
    public static List<ApiHandler<?, ?>> saslHandlers() {
        return List.of(new SaslHandler(ApiKeys.SASL_HANDSHAKE), new SaslHandler(ApiKeys.SASL_AUTHENTICATE));
    }
}
