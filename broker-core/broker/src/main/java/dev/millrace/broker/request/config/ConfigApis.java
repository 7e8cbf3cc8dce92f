package dev.millrace.broker.request.config;

import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.NodeContext;
import java.util.List;

/** Creates the handlers for requests about configs. */
public final class ConfigApis {

    private ConfigApis() {}

    /** Returns all handlers. */
    public static List<ApiHandler<?, ?>> handlers(BrokerContext context) {
        return List.of(
                describeHandler(context.node()),
                new IncrementalAlterConfigsHandler(context),
                new AlterConfigsHandler(context),
                new ListConfigResourcesHandler(context));
    }

    /** Returns the handler that the controller listener has too (KIP-919). */
    public static ApiHandler<?, ?> describeHandler(NodeContext node) {
        return new DescribeConfigsHandler(node);
    }
}
