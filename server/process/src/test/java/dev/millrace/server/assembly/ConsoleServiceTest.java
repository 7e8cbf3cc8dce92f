package dev.millrace.server.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.config.ServerConfig;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console in a running server. */
@Tag("long")
class ConsoleServiceTest {

    @TempDir
    Path folder;

    /** Refuses as Kafka's BasicAuthSecurityRestExtension does: without a challenge. */
    public static final class Login implements ConnectRestExtension, ContainerRequestFilter {

        @Override
        public void register(ConnectRestExtensionContext context) {
            context.configurable().register(this);
        }

        @Override
        public void filter(ContainerRequestContext request) {
            if (!"known".equals(request.getHeaderString("Authorization"))) {
                request.abortWith(Response.status(401).build());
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

    private MillraceServer start(Map<String, String> overrides) {
        return MillraceServer.start(ServerConfig.of(
                Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "http.listeners", "http://127.0.0.1:0",
                        "log.dirs", folder.toString(),
                        "transaction.state.log.num.partitions", "1"),
                overrides));
    }

    private static HttpResponse<String> get(String url, String header, String value) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(url))
                                .header(header, value)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void the_login_of_a_rest_extension_guards_the_console_and_the_browser_asks_for_it() throws Exception {
        try (MillraceServer server = start(Map.of(
                "connect.rest.extension.classes", Login.class.getName(),
                "connect.offset.storage.partitions", "1",
                "connect.plugin.discovery", "service_load"))) {
            String about = server.consoleAddress().orElseThrow() + "api/about";
            String connectors = server.httpAddress().orElseThrow() + "/connectors";

            for (String url : new String[] {about, connectors}) {
                HttpResponse<String> refused = get(url, "X-Requested-With", "millrace-console");
                assertThat(refused.statusCode()).isEqualTo(401);
                assertThat(refused.headers().firstValue("WWW-Authenticate")).isPresent();
                assertThat(get(url, "Authorization", "known").statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void a_node_without_a_worker_serves_the_console() throws Exception {
        try (MillraceServer server = start(Map.of("process.roles", "broker,controller,schemas"))) {
            String api = server.consoleAddress().orElseThrow() + "api/";

            assertThat(get(api + "about", "Accept", "*/*").body())
                    .contains("\"worker\":false", "\"registry\":true", server.bootstrapServers());
            assertThat(get(api + "nothing", "Accept", "*/*").body()).startsWith("{\"error_code\":404,");
        }
    }

    @Test
    void a_wrong_access_is_refused_before_the_start() {
        assertThatThrownBy(() -> start(Map.of("console.access", "true")))
                .hasMessage("console.access is 'true': set it to loopback, open or off");
    }
}
