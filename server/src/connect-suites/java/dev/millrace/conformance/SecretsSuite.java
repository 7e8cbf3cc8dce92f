package dev.millrace.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks for the secrets of a careless connector in responses, in the log and in the worker's topics. */
class SecretsSuite {

    private static final String[] LITERALS = {"by-type", "in-the-url"};
    private static final String LINE = "by-type db://me:in-the-url@host me/" + Server.ENVIRONMENT_SECRET;
    private static final String CONFIG = """
            connector.class=UnrulyConnector
            value.converter=StringConverter
            pin=by-type
            url=db://me:in-the-url@host
            login=me/${env:SUITE_SECRET}
            """;
    private static final String KEY = "connect.secrets.encryption.keys=" + "A".repeat(43) + "=";

    private static Server start(String name, String settings) throws IOException {
        return Server.millrace(
                name,
                "connect.config.providers=env\nconnect.plugin.path=" + Artifacts.unrulyPlugin() + "\n" + settings);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secrets_reach_only_the_plugin(boolean encrypted) throws Exception {
        try (Server server = start("secrets-" + encrypted, encrypted ? KEY : "")) {
            Rest rest = server.rest();
            var output = new StringBuilder().append(rest.put("c", CONFIG + "fail.in=poll"));
            Wait.until(() ->
                    assertThat(rest.get("/connectors/c/status").toString()).contains("Refused with"));
            for (String path :
                    List.of("?expand=info&expand=status", "/c", "/c/config", "/c/tasks", "/c/status/details")) {
                output.append(rest.get("/connectors" + path));
            }
            String shown = rest.get("/connectors/c/config").toString();
            output.append(rest.call("PUT", "/connector-plugins/Unruly/config/validate", shown));
            output.append(rest.send("PATCH", "/connectors/c/config", Rest.json("fail.in=validate"))
                    .join()
                    .body());
            output.append(rest.call("PUT", "/connectors/c/config", shown.replace("poll", "nothing")));
            server.topics().await("c", List.of(LINE));
            server.crash();
            server.topics().await("c", List.of(LINE, LINE));

            output.append(server.log()).append(server.topics().values("connect-status"));
            assertThat(output)
                    .contains("Starting with")
                    .doesNotContain(LITERALS)
                    .doesNotContain(Server.ENVIRONMENT_SECRET);
            String stored = server.topics().values("connect-configs").toString();
            assertThat(stored).contains("me/${env:SUITE_SECRET}").doesNotContain(Server.ENVIRONMENT_SECRET);
            assertThat(LITERALS).allMatch(secret -> stored.contains(secret) != encrypted);
            assertThat(server.log().contains("Secrets are readable")).isNotEqualTo(encrypted);
        }
    }

    @Test
    void without_masking_a_config_comes_back_as_it_was_sent() throws Exception {
        try (Server server = start("unmasked", KEY + "\nconnect.secrets.masking.enable=false")) {
            server.rest().put("c", CONFIG);

            assertThat(server.rest().get("/connectors/c/config"))
                    .isEqualTo(Rest.JSON.readTree(Rest.json(CONFIG + "name=c")));
        }
    }

    @Test
    void the_basic_auth_extension_guards_all_routes() throws Exception {
        Path users = Files.writeString(Folders.scratch("guarded").resolve("users"), "ann=right\n");
        Files.writeString(
                users.resolveSibling("jaas.conf"),
                "KafkaConnect { org.apache.kafka.connect.rest.basic.auth.extension.PropertyFileLoginModule required file=\"users\"; };");
        String settings = """
                connect.rest.extension.classes=org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension,StateExtension
                connect.state.label=state:
                connect.plugin.path=%s,%s
                """.formatted(Artifacts.pluginPath("basic-auth"), Artifacts.unrulyPlugin());
        try (Server server = Server.millrace("guarded", settings, "-Djava.security.auth.login.config=jaas.conf")) {
            Rest rest = server.rest();
            assertThat(rest.send("PUT", "/connectors/c/config", Rest.json(CONFIG))
                            .join()
                            .statusCode())
                    .isEqualTo(401);
            assertThat(rest.send("PUT", "/connectors/c/config", Rest.json(CONFIG), login("right"))
                            .join()
                            .statusCode())
                    .isEqualTo(201);

            for (String path : List.of("/", "/health", "/connectors/c/status/details", "/admin/loggers", "/state/c")) {
                assertThat(Stream.of("Accept: */*", login("wrong"), login("right"))
                                .map(header -> rest.send("GET", path, "", header)
                                        .join()
                                        .statusCode()))
                        .as(path)
                        .containsExactly(401, 401, 200);
            }
            Wait.until(() -> assertThat(rest.send("GET", "/state/c", "", login("right"))
                            .join()
                            .body())
                    .isEqualTo("state: RUNNING"));
        }
    }

    private static String login(String password) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(("ann:" + password).getBytes(UTF_8));
    }
}
