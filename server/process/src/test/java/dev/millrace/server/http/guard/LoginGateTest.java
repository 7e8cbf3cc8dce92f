package dev.millrace.server.http.guard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.access.RoleAcls;
import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.LoginSettings;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.http.HttpServer;
import dev.millrace.server.http.Protection;
import dev.millrace.server.http.RestRoutes;
import dev.millrace.server.http.RouteList;
import dev.millrace.server.login.Account;
import dev.millrace.server.login.Credential;
import dev.millrace.server.login.LoginThreads;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The gate before JAX-RS resources. Each user has the role of its name. */
class LoginGateTest {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final LoginThreads LOGINS = new LoginThreads(
            (credential, before) -> {
                var user = new KafkaPrincipal("User", ((Credential.Password) credential).user());
                HttpRole role = HttpRole.named(user.getName()).orElseThrow();
                return new Account(user, false, List.of(RoleAcls.granting(role, user)), Map.of());
            },
            new LoginSettings(1, 1, 1));

    private static final HttpServer SERVER = start();

    @Path("/")
    public static final class Resource {

        @GET
        @Path("health")
        public String health() {
            return "well";
        }

        @POST
        @Path("length")
        @Needs(HttpRole.LOOK)
        public String length(byte[] body, @Context Caller caller) {
            return caller + " sent " + body.length;
        }

        @GET
        @Path("undeclared")
        public String undeclared() {
            return "secret";
        }
    }

    /** Changes a request after the gate has seen it, as a REST extension may. */
    @Provider
    @PreMatching
    public static final class Rewrite implements ContainerRequestFilter {

        @Override
        public void filter(ContainerRequestContext request) {
            if (request.getUriInfo().getQueryParameters().containsKey("rewrite")) {
                request.setMethod("GET");
                request.setRequestUri(URI.create("/undeclared"));
            }
        }
    }

    private static HttpServer start() {
        var listener = new HttpListener("127.0.0.1", 0);
        var rest = new RestRoutes();
        rest.serve(() -> Set.of(new Resource(), new Rewrite()));
        return HttpServer.bind(
                listener,
                AllowedHosts.of(ServerConfig.of(Map.of(), Map.of()), listener),
                RouteList.addedTo(rest.routes()),
                new Protection(null, new LoginGate(LOGINS.logins(), null)));
    }

    @AfterAll
    static void stop() {
        SERVER.close();
        LOGINS.close();
    }

    private static String call(String user, String method, String path, int bodyBytes) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(SERVER.address() + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString((user + ":pw").getBytes(UTF_8)))
                .method(method, BodyPublishers.ofByteArray(new byte[bodyBytes]))
                .build();
        return CLIENT.send(request, BodyHandlers.ofString()).body();
    }

    @Test
    void a_method_gets_its_caller_and_the_body_that_has_waited_for_the_login() throws Exception {
        assertThat(call("look", "POST", "/length", 1 << 20)).isEqualTo("User:look (look) sent 1048576");
        assertThat(call("operate", "POST", "/length", 3)).isEqualTo("User:operate (operate) sent 3");
    }

    @Test
    void a_method_without_a_declaration_needs_an_administrator() throws Exception {
        assertThat(call("operate", "GET", "/undeclared", 0)).contains("needs the role administer");
        assertThat(call("administer", "GET", "/undeclared", 0)).isEqualTo("secret");
        assertThat(call("administer", "GET", "/admin/routes", 0)).contains("declares no role");
    }

    @Test
    void the_role_of_the_method_that_really_serves_a_request_counts() throws Exception {
        assertThat(call("look", "POST", "/length?rewrite", 0)).contains("needs the role administer");
        assertThat(call("look", "GET", "/health?rewrite", 0)).contains("needs the role administer");
    }

    @Test
    void a_failure_of_the_verification_admits_no_one() throws Exception {
        assertThat(call("unknown", "POST", "/length", 0)).contains("503", "can't be verified");
    }
}
