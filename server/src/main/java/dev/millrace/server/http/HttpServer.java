package dev.millrace.server.http;

import dev.millrace.server.UserError;
import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.ServerConfig;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.RequestLimit;
import io.undertow.server.handlers.RequestLimitingHandler;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.util.StatusCodes;
import jakarta.servlet.ServletException;
import jakarta.ws.rs.Path;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jboss.resteasy.core.ResteasyDeploymentImpl;
import org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher;
import org.jboss.resteasy.plugins.server.servlet.ResteasyContextParameters;
import org.jboss.resteasy.spi.ResteasyDeployment;
import org.xnio.Options;

/**
 * Serves JAX-RS resources on one listener. {@link #bind} takes the address; requests wait until {@link #serve} adds the
 * resources. Thread-safe.
 */
public final class HttpServer implements AutoCloseable {

    private static final int IO_THREADS = 1;

    /** Reserved for {@value #HEALTH}, which matters most while other requests hang. */
    private static final int HEALTH_THREADS = 2;

    private static final String HEALTH = "/health";
    private static final int BUFFER_BYTES = 16 << 10;

    private final Undertow undertow;
    private final String host;
    private final CompletableFuture<Set<Object>> resources;

    private HttpServer(Undertow undertow, String host, CompletableFuture<Set<Object>> resources) {
        this.undertow = undertow;
        this.host = host;
        this.resources = resources;
    }

    /**
     * Binds the address.
     *
     * @throws UserError when it is in use
     */
    public static HttpServer bind(HttpListener listener, AllowedHosts allowedHosts) {
        return bind(listener, allowedHosts, HttpLimits.DEFAULT);
    }

    static HttpServer bind(HttpListener listener, AllowedHosts allowedHosts, HttpLimits limits) {
        CompletableFuture<Set<Object>> resources = new CompletableFuture<>();
        var deployed = new DeployOnFirstRequest(() -> deploy(resources.join()));
        Undertow undertow = Undertow.builder()
                .addHttpListener(listener.port(), listener.host())
                .setIoThreads(IO_THREADS)
                .setWorkerThreads(limits.runningMax() + HEALTH_THREADS)
                .setWorkerOption(Options.WORKER_TASK_CORE_THREADS, HEALTH_THREADS)
                .setBufferSize(BUFFER_BYTES)
                .setServerOption(UndertowOptions.REQUEST_PARSE_TIMEOUT, limits.silenceMs())
                .setSocketOption(Options.READ_TIMEOUT, limits.silenceMs())
                .setSocketOption(Options.WRITE_TIMEOUT, limits.silenceMs())
                .setHandler(new HostCheck(
                        allowedHosts, new WholeRequest(limits.bodyBytesMax(), BUFFER_BYTES, limited(limits, deployed))))
                .build();
        try {
            undertow.start();
        } catch (RuntimeException e) {
            if (e.getCause() instanceof BindException) {
                throw new UserError(
                        listener.host() + ":" + listener.port() + " is in use: stop what listens there, or set "
                                + ServerConfig.HTTP_LISTENERS + " to another address",
                        e);
            }
            throw e;
        }
        return new HttpServer(undertow, listener.host(), resources);
    }

    private static HttpHandler limited(HttpLimits limits, HttpHandler next) {
        var limit = new RequestLimit(limits.runningMax(), limits.waitingMax());
        limit.setFailureHandler(exchange -> Refusal.send(
                exchange,
                StatusCodes.SERVICE_UNAVAILABLE,
                limits.runningMax() + " requests are being processed and " + limits.waitingMax()
                        + " more wait: try again later"));
        var limited = new RequestLimitingHandler(limit, next);
        return exchange -> (exchange.getRequestPath().equals(HEALTH) ? next : limited).handleRequest(exchange);
    }

    /**
     * Starts to answer requests.
     *
     * @param served instances of JAX-RS resource and provider classes
     */
    public void serve(Set<Object> served) {
        resources.complete(served);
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
                .setClassLoader(HttpServer.class.getClassLoader())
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

    /** Returns {@code http://host:port} with the actual port. */
    public String address() {
        var bound = (InetSocketAddress) undertow.getListenerInfo().get(0).getAddress();
        return "http://" + host + ":" + bound.getPort();
    }

    @Override
    public void close() {
        resources.cancel(false); // Releases waiting requests.
        undertow.stop();
    }
}
