package dev.millrace.server.http;

import dev.millrace.connect.access.Caller;
import io.undertow.server.HttpHandler;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import jakarta.servlet.ServletException;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.resteasy.core.ResteasyDeploymentImpl;
import org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher;
import org.jboss.resteasy.plugins.server.servlet.ResteasyContextParameters;
import org.jboss.resteasy.spi.ResteasyDeployment;

/** Makes a request handler of JAX-RS resources. */
final class Resteasy {

    private Resteasy() {}

    /**
     * Deploys one set at a time, since RESTEasy's start changes static state.
     *
     * @param resources instances of resource and provider classes
     */
    static synchronized HttpHandler deploy(String name, Set<Object> resources) {
        ResteasyDeployment deployment = new ResteasyDeploymentImpl();
        List<Object> served = resources.stream()
                .filter(resource -> resource.getClass().isAnnotationPresent(Path.class))
                .toList();
        deployment.setResources(served);
        deployment.setProviders(Stream.concat(
                        Stream.of(new CallerFilter(), new JsonSizeFilter()),
                        resources.stream().filter(resource -> !served.contains(resource)))
                .toList());
        deployment.getDefaultContextObjects().put(Caller.class, Caller.ANYONE);
        DeploymentInfo info = Servlets.deployment()
                .setClassLoader(Resteasy.class.getClassLoader())
                .setContextPath("/")
                .setDeploymentName(name)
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
}
