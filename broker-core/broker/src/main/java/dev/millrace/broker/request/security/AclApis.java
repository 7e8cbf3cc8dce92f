package dev.millrace.broker.request.security;

import dev.millrace.broker.request.ApiHandler;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of the requests about ACLs, for brokers and controllers. */
public final class AclApis {

    private AclApis() {}

    /**
     * @param authorizer null on a node without one
     * @param pool runs the work that grows with the number of ACLs, and a plugin's access to its own store
     */
    public static List<ApiHandler<?, ?>> handlers(@Nullable Authorizer authorizer, Executor pool) {
        if (authorizer == null) {
            return DisabledApiHandler.ofAcls();
        }
        AuthorizerCalls calls = new AuthorizerCalls(authorizer, pool);
        return List.of(new DescribeAclsHandler(calls), new CreateAclsHandler(calls), new DeleteAclsHandler(calls));
    }
}
