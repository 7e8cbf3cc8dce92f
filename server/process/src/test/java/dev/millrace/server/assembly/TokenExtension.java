package dev.millrace.server.assembly;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/** Refuses requests without the header {@code Token}. */
public final class TokenExtension implements ConnectRestExtension, ContainerRequestFilter {

    @Override
    public void register(ConnectRestExtensionContext context) {
        context.configurable().register(this);
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getHeaderString("Token") == null) {
            request.abortWith(Response.status(Response.Status.UNAUTHORIZED).build());
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void close() {}
}
