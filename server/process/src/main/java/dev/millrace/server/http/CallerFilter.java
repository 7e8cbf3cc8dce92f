package dev.millrace.server.http;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.rest.ErrorMapper;
import dev.millrace.rows.contract.problem.Code;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.AttachmentKey;
import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.Optional;
import org.jboss.resteasy.core.ResteasyContext;

/**
 * Gives a JAX-RS method its caller. It also checks the role of the method that RESTEasy has really chosen: {@link dev.millrace.server.http.guard.LoginGate}
 * has only seen the path, and a REST extension may have changed that.
 */
@Provider
@Priority(0)
public final class CallerFilter implements ContainerRequestFilter {

    /** Absent on a server without logins, and empty for a request to an open route. */
    private static final AttachmentKey<Optional<Caller>> CALLER = AttachmentKey.create(Optional.class);

    CallerFilter() {}

    public static void attach(HttpServerExchange exchange, Optional<Caller> caller) {
        exchange.putAttachment(CALLER, caller);
    }

    @Override
    public void filter(ContainerRequestContext request) {
        HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
        if (exchange.getAttachment(CALLER) != null) {
            check(request, exchange, exchange.getAttachment(CALLER));
        }
    }

    private static void check(ContainerRequestContext request, HttpServerExchange exchange, Optional<Caller> caller) {
        ResourceInfo chosen = ResteasyContext.getRequiredContextData(ResourceInfo.class);
        String verb = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
        HttpRole needed = ResourceRules.of(chosen.getResourceClass(), chosen.getResourceMethod(), verb)
                .role();
        if (needed == null || (caller.isPresent() && caller.get().has(needed))) {
            ResteasyContext.getContextDataMap().put(Caller.class, caller.orElse(null));
            return;
        }
        String message = "This route needs the role " + needed;
        Audit.route(exchange, caller.map(Caller::principal).orElse(null), message);
        Response.Status status = Response.Status.FORBIDDEN;
        request.abortWith(Response.status(status)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header(ErrorMapper.PROBLEM, Code.ACCESS_DENIED)
                .entity(new ErrorMapper.Body(status.getStatusCode(), message))
                .build());
    }
}
