package dev.millrace.server.http;

import io.undertow.server.HttpHandler;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.util.StatusCodes;
import jakarta.servlet.ServletException;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jboss.resteasy.core.ResteasyDeploymentImpl;
import org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher;
import org.jboss.resteasy.plugins.server.servlet.ResteasyContextParameters;
import org.jboss.resteasy.spi.ResteasyDeployment;

/** Owns the JAX-RS resources. Requests wait until {@link #serve} adds them, and the first one deploys them. Thread-safe. */
public final class RestRoutes implements AutoCloseable {

    private final CompletableFuture<Set<Object>> resources = new CompletableFuture<>();
    private volatile HttpHandler current = new DeployOnFirstRequest(() -> deploy(resources.join()));

    /**
     * Starts to answer requests.
     *
     * @param served instances of JAX-RS resource and provider classes
     */
    public void serve(Set<Object> served) {
        resources.complete(served);
    }

    HttpHandler handler() {
        return exchange -> current.handleRequest(exchange);
    }

    private static HttpHandler deploy(Set<Object> resources) {
        ResteasyDeployment deployment = new ResteasyDeploymentImpl();
        List<Object> served = resources.stream()
                .filter(resource -> resource.getClass().isAnnotationPresent(Path.class))
                .toList();
        deployment.setResources(served);
        deployment.setProviders(resources.stream()
                .filter(resource -> !served.contains(resource))
                .toList());
        DeploymentInfo info = Servlets.deployment()
                .setClassLoader(RestRoutes.class.getClassLoader())
                .setContextPath("/")
                .setDeploymentName("millrace")
                .addServletContextAttribute(ResteasyDeployment.class.getName(), deployment)
                .addServlet(Servlets.servlet("rest", HttpServlet30Dispatcher.class)
                        .setAsyncSupported(true)
                        .setLoadOnStartup(1)
                        .addInitParam(ResteasyContextParameters.RESTEASY_SERVLET_MAPPING_PREFIX, "/")
                        .addMapping("/*"));
        DeploymentManager manager = Servlets.newContainer().addDeployment(info);
        manager.deploy();
        try {
            return manager.start();
        } catch (ServletException e) {
            throw new IllegalStateException("The REST resources could not be deployed", e);
        }
    }

    /** Refuses further requests. */
    @Override
    public void close() {
        current = Refusal.always(StatusCodes.SERVICE_UNAVAILABLE, Refusal.STOPPING);
        resources.cancel(false); // Releases waiting requests.
    }
}
